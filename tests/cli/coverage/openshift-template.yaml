apiVersion: template.openshift.io/v1
kind: Template
metadata: { name: shop }
objects:
  - apiVersion: apps.openshift.io/v1
    kind: DeploymentConfig
    metadata: { name: worker }
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 10
          containers: [{ name: worker, image: shop/worker:1 }]
