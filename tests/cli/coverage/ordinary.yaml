apiVersion: v1
kind: Service
metadata: { name: web }
spec: { ports: [{ port: 80 }] }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data:
  KAFKA_MAX_POLL_RECORDS: "100"
  app.properties: |
    # max.poll.records=500
    kind=Deployment
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: api }
spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api } }
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: { name: web }
spec: { secretName: web }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: workers.example.org }
spec: { versions: [{ schema: { default: { terminationGracePeriodSeconds: 1 } } }] }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"kind":"Deployment","spec":{"template":{"spec":{"containers":[]}}}}'
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 600
      containers: [{ name: web, image: shop/web:1, livenessProbe: { terminationGracePeriodSeconds: 1 } }]
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: web-1, ownerReferences: [{ kind: Deployment, name: web }] }
spec: { template: { spec: { containers: [{ name: web, image: shop/web:0 }] } } }
---
apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: { name: canary }
spec: { workloadRef: { apiVersion: apps/v1, kind: Deployment, name: web } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec: { replicas: 3 }
