apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 600
      containers: [{ name: web, image: shop/web:1 }]
