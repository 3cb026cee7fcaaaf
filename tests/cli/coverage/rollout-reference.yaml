apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: { name: worker }
spec:
  workloadRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
  strategy: { canary: {} }
