// A minimal controller-runtime operator, for comparison only. It removes a voter whose pod has been out of range and
// absent for the removal delay, with no other safety check. With the disruption guard it also keeps a
// PodDisruptionBudget on the pods that respond.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"os"
	"sync/atomic"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// With fewer workers, one hanging cluster delays the others.
const concurrency = 16

// lean keeps what the reconciler reads.
func lean(obj any) (any, error) {
	switch o := obj.(type) {
	case *corev1.Pod:
		return &corev1.Pod{ObjectMeta: leanMeta(o.ObjectMeta), Status: corev1.PodStatus{PodIP: o.Status.PodIP}}, nil
	case *appsv1.StatefulSet:
		return &appsv1.StatefulSet{
			ObjectMeta: leanMeta(o.ObjectMeta),
			Spec:       appsv1.StatefulSetSpec{Replicas: o.Spec.Replicas, Selector: o.Spec.Selector},
		}, nil
	}
	return obj, nil
}

func leanMeta(m metav1.ObjectMeta) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Name: m.Name, Namespace: m.Namespace, UID: m.UID, ResourceVersion: m.ResourceVersion, Generation: m.Generation,
		Labels: m.Labels, OwnerReferences: m.OwnerReferences, DeletionTimestamp: m.DeletionTimestamp,
	}
}

func main() {
	isLean := flag.Bool("lean", false, "")
	health := flag.String("health-address", ":8081", "")
	metrics := flag.String("metrics-address", ":8080", "")
	flag.Parse()
	ctrl.SetLogger(zap.New())

	scheme := runtime.NewScheme()
	must(clientgoscheme.AddToScheme(scheme))
	addToScheme(scheme)
	options := ctrl.Options{
		Scheme:                 scheme,
		HealthProbeBindAddress: *health,
		Metrics:                metricsserver.Options{BindAddress: *metrics},
	}
	if *isLean {
		options.Cache = cache.Options{DefaultTransform: lean}
	}
	mgr, err := ctrl.NewManager(ctrl.GetConfigOrDie(), options)
	must(err)
	inJSON := *mgr.GetConfig()
	inJSON.ContentType = runtime.ContentTypeJSON
	budgets, err := client.New(&inJSON, client.Options{Scheme: scheme, Mapper: mgr.GetRESTMapper()})
	must(err)
	r := &reconciler{Client: mgr.GetClient(), secrets: mgr.GetAPIReader(), budgets: budgets}
	must(mgr.GetFieldIndexer().IndexField(context.Background(), &RaftCluster{}, bySet, func(o client.Object) []string {
		var names []string
		for _, member := range o.(*RaftCluster).Spec.Members {
			names = append(names, member.StatefulSet)
		}
		return names
	}))
	must(ctrl.NewControllerManagedBy(mgr).
		For(&RaftCluster{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&appsv1.StatefulSet{}, handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
			return r.clustersOf(ctx, o.GetNamespace(), o.GetName())
		})).
		Watches(&corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
			if owner := metav1.GetControllerOf(o); owner != nil && owner.Kind == "StatefulSet" {
				return r.clustersOf(ctx, o.GetNamespace(), owner.Name)
			}
			return nil
		})).
		WithOptions(controller.Options{MaxConcurrentReconciles: concurrency}).
		Complete(r))

	var synced atomic.Bool
	must(mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		for _, kind := range []client.Object{&RaftCluster{}, &appsv1.StatefulSet{}, &corev1.Pod{}} {
			// Blocks until the informer has synced.
			if _, err := mgr.GetCache().GetInformer(ctx, kind); err != nil {
				return err
			}
		}
		synced.Store(true)
		return nil
	})))
	must(mgr.AddReadyzCheck("synced", func(*http.Request) error {
		if !synced.Load() {
			return errors.New("caches are not complete")
		}
		return nil
	}))
	must(mgr.AddHealthzCheck("ping", func(*http.Request) error { return nil }))
	must(mgr.Start(ctrl.SetupSignalHandler()))
}

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
