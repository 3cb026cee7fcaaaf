apiVersion: batch/v1
kind: Job
metadata: { name: migrate }
spec: { template: { spec: { terminationGracePeriodSeconds: 10, containers: [{ image: shop/web:1 }] } } }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: report }
spec:
  { jobTemplate: { metadata: { name: run }, spec: { template: { spec: { containers: [{ image: shop/web:1 }] } } } } }
---
apiVersion: keda.sh/v1alpha1
kind: ScaledJob
metadata: { name: import }
spec: { jobTargetRef: { template: { spec: { containers: [{ image: shop/web:1 }] } } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache }
spec: { template: { spec: { containers: [{ image: redis:7 }] } } }
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: broker }
spec: { terminationGracePeriodSeconds: 10 }
