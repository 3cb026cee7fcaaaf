/* Documentation and source code of load balancers, databases and Kubernetes that several pages cite. */

export const ALB_ACCESS_LOGS =
  'https://github.com/awsdocs/elb-application-load-balancers-user-guide/blob/03410f5b/doc_source/load-balancer-access-logs.md';
export const ALB_HEALTH_CHECKS =
  'https://github.com/awsdocs/elb-application-load-balancers-user-guide/blob/0835fefa/doc_source/target-group-health-checks.md';
export const ALB_TARGET_GROUPS =
  'https://github.com/awsdocs/elb-application-load-balancers-user-guide/blob/01db3bf0/doc_source/load-balancer-target-groups.md';
export const ENVOY_CLUSTER_STATS =
  'https://github.com/envoyproxy/envoy/blob/00655d54883b/docs/root/configuration/upstream/cluster_manager/cluster_stats.rst';
export const HPA_CONTROLLER =
  'https://github.com/kubernetes/kubernetes/blob/00067268967e/pkg/controller/podautoscaler/horizontal.go';
export const POD_LIFECYCLE =
  'https://github.com/kubernetes/website/blob/00aacfad13ad/content/en/docs/concepts/workloads/pods/pod-lifecycle.md';
export const SPANNER_LOCK_STATS = 'https://cloud.google.com/spanner/docs/introspection/lock-statistics';
export const YARP_HEALTH_UPDATER =
  'https://github.com/dotnet/yarp/blob/690c4918/src/ReverseProxy/Health/DestinationHealthUpdater.cs';
