apiVersion: apps/v1
kind: Deployment
metadata: { name: sk }
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 30
      containers: [{ name: sk, image: shop/w:1, command: [bundle, exec, sidekiq, -t, "2"] }]
