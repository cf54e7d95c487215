package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	bySet = "spec.members.statefulSet"
	poll  = 60 * time.Second
	// After a failed poll.
	retry = 2 * time.Second
)

type reconciler struct {
	client.Client
	// secrets reads uncached, once per RaftCluster.
	secrets client.Reader
	// budgets writes JSON, because the fake API server cannot decode protobuf.
	budgets client.Writer
	stores  sync.Map
	// absences holds when each absence began. The status has only whole seconds.
	absences sync.Map
}

type absence struct {
	cluster types.UID
	member  string
}

func (r *reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	var rc RaftCluster
	if err := r.Get(ctx, req.NamespacedName, &rc); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	var set appsv1.StatefulSet
	if err := r.Get(ctx, types.NamespacedName{Namespace: rc.Namespace, Name: rc.Spec.Members[0].StatefulSet}, &set); err != nil {
		return ctrl.Result{}, err
	}
	var pods corev1.PodList
	if err := r.List(ctx, &pods, client.InNamespace(rc.Namespace), client.MatchingLabels(set.Spec.Selector.MatchLabels)); err != nil {
		return ctrl.Result{}, err
	}
	running := map[string]bool{}
	for _, pod := range pods.Items {
		running[pod.Name] = true
	}

	next := poll
	var budget *policyv1.PodDisruptionBudget
	if guard := rc.Spec.DisruptionGuard; guard.Evictions {
		next = guard.PollInterval.Duration
		var err error
		if budget, err = r.budgetOf(ctx, &rc); err != nil {
			return ctrl.Result{}, err
		}
		if err := r.closeOnChange(ctx, budget, pods.Items); err != nil {
			return ctrl.Result{}, err
		}
	}

	status := rc.Status.DeepCopy()
	status.ObservedGeneration = rc.Generation
	admin, err := r.storeOf(ctx, &rc)
	if err != nil {
		return ctrl.Result{}, err
	}
	found, err := findLeader(ctx, admin, pods.Items, rc.Spec.Admin.Port)
	if err != nil {
		condition(status, &rc, metav1.ConditionFalse, "NoLeader", err.Error())
		return ctrl.Result{RequeueAfter: retry}, r.writeStatus(ctx, &rc, status)
	}

	if budget != nil {
		if err := r.writeBudget(ctx, budget, found.responding, len(found.voters)/2+1); err != nil {
			return ctrl.Result{}, err
		}
	}

	missing := []Missing{}
	left := len(found.voters)
	for _, member := range found.voters {
		id := member.ID
		if running[member.Name] || !outOfRange(member.Name, &set) {
			r.absences.Delete(absence{rc.UID, id})
			continue
		}
		since := r.absentSince(absence{rc.UID, id})
		if wait := time.Until(since.Add(rc.Spec.Removal.Delay.Duration)); wait > 0 {
			next = min(next, wait)
			missing = append(missing, Missing{ID: id, Since: since.Rfc3339Copy()})
			continue
		}
		if err := admin.remove(ctx, found.address, id); err != nil {
			return ctrl.Result{}, err
		}
		r.absences.Delete(absence{rc.UID, id})
		left--
	}
	status.Leader, status.Voters, status.Missing = found.name, left, missing
	if len(missing) > 0 {
		condition(status, &rc, metav1.ConditionFalse, "DeadVoters", fmt.Sprintf("%d voters have no pod", len(missing)))
	} else {
		condition(status, &rc, metav1.ConditionTrue, "Healthy", fmt.Sprintf("%d voters", left))
	}
	return ctrl.Result{RequeueAfter: next}, r.writeStatus(ctx, &rc, status)
}

func (r *reconciler) storeOf(ctx context.Context, rc *RaftCluster) (store, error) {
	name := rc.Spec.Admin.ClientCertificateSecretRef.Name
	if name == "" {
		return arc{}, nil
	}
	if known, ok := r.stores.Load(rc.UID); ok {
		return known.(store), nil
	}
	var secret corev1.Secret
	if err := r.secrets.Get(ctx, types.NamespacedName{Namespace: rc.Namespace, Name: name}, &secret); err != nil {
		return nil, err
	}
	created, err := newEtcd(&secret, rc.Spec.Admin.ServerName)
	if err == nil {
		r.stores.Store(rc.UID, created)
	}
	return created, err
}

type leader struct {
	address string
	name    string
	voters  []voter
	// responding has the sorted names of all pods that responded.
	responding []string
}

// findLeader queries every pod, in parallel, and returns the one that reports that it is the leader.
func findLeader(ctx context.Context, admin store, pods []corev1.Pod, port int) (*leader, error) {
	var found atomic.Pointer[leader]
	var queries sync.WaitGroup
	responding := make([]string, len(pods))
	for i := range pods {
		pod := &pods[i]
		if !isAddressed(pod) {
			continue
		}
		address := fmt.Sprintf("%s:%d", pod.Status.PodIP, port)
		queries.Add(1)
		go func() {
			defer queries.Done()
			name, voters, err := admin.voters(ctx, address)
			if err != nil {
				return
			}
			responding[i] = pod.Name
			if len(voters) > 0 {
				found.Store(&leader{address: address, name: name, voters: voters})
			}
		}()
	}
	queries.Wait()
	if found.Load() == nil {
		return nil, errors.New("no pod reports that it is the leader")
	}
	slices.Sort(responding)
	found.Load().responding = slices.DeleteFunc(responding, func(name string) bool { return name == "" })
	return found.Load(), nil
}

func isAddressed(pod *corev1.Pod) bool {
	return pod.Status.PodIP != "" && pod.DeletionTimestamp == nil
}

func (r *reconciler) writeStatus(ctx context.Context, rc *RaftCluster, status *Status) error {
	if equality.Semantic.DeepEqual(&rc.Status, status) {
		return nil
	}
	rc.Status = *status
	return r.Status().Update(ctx, rc)
}

func condition(status *Status, rc *RaftCluster, is metav1.ConditionStatus, reason, message string) {
	meta.SetStatusCondition(&status.Conditions, metav1.Condition{
		Type: "Ready", Status: is, Reason: reason, Message: message, ObservedGeneration: rc.Generation,
	})
}

func outOfRange(id string, set *appsv1.StatefulSet) bool {
	ordinal, err := strconv.Atoi(strings.TrimPrefix(id, set.Name+"-"))
	return err == nil && ordinal >= int(*set.Spec.Replicas)
}

func (r *reconciler) absentSince(key absence) metav1.Time {
	since, _ := r.absences.LoadOrStore(key, metav1.Now())
	return since.(metav1.Time)
}

// clustersOf maps a StatefulSet, by name, to the RaftClusters that name it.
func (r *reconciler) clustersOf(ctx context.Context, namespace, set string) []reconcile.Request {
	var list RaftClusterList
	if err := r.List(ctx, &list, client.InNamespace(namespace), client.MatchingFields{bySet: set}); err != nil {
		return nil
	}
	var requests []reconcile.Request
	for _, rc := range list.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&rc)})
	}
	return requests
}
