package main

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const podNameLabel = "statefulset.kubernetes.io/pod-name"

// budgetOf returns the cached budget, or a new one without a resourceVersion.
func (r *reconciler) budgetOf(ctx context.Context, rc *RaftCluster) (*policyv1.PodDisruptionBudget, error) {
	budget := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: rc.Namespace, Name: "raftcluster-" + rc.Name}}
	err := r.Get(ctx, types.NamespacedName{Namespace: budget.Namespace, Name: budget.Name}, budget)
	return budget, client.IgnoreNotFound(err)
}

// closeOnChange allows no eviction once a selected pod is gone. It does not wait for the store.
func (r *reconciler) closeOnChange(ctx context.Context, budget *policyv1.PodDisruptionBudget, pods []corev1.Pod) error {
	selected := selectedBy(budget)
	for _, name := range selected {
		if !slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return pod.Name == name && isAddressed(&pod) }) {
			return r.writeBudget(ctx, budget, selected, len(selected)+1)
		}
	}
	return nil
}

// writeBudget writes only a change. `pods` is sorted.
func (r *reconciler) writeBudget(ctx context.Context, budget *policyv1.PodDisruptionBudget, pods []string, minAvailable int) error {
	if slices.Equal(selectedBy(budget), pods) && budget.Spec.MinAvailable.IntValue() == minAvailable {
		return nil
	}
	count := intstr.FromInt(minAvailable)
	budget.Spec.MinAvailable = &count
	budget.Spec.Selector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: podNameLabel, Operator: metav1.LabelSelectorOpIn, Values: pods},
	}}
	if budget.ResourceVersion == "" {
		return r.budgets.Create(ctx, budget)
	}
	return r.budgets.Update(ctx, budget)
}

func selectedBy(budget *policyv1.PodDisruptionBudget) []string {
	if budget.Spec.Selector == nil {
		return nil
	}
	return budget.Spec.Selector.MatchExpressions[0].Values
}
