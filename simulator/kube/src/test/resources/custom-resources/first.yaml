apiVersion: example.com/v1
kind: Website
metadata: {name: shop}
spec: {size: 1, host: shop.example.com}
---
apiVersion: example.com/v1
kind: Zone
metadata: {name: shop}
