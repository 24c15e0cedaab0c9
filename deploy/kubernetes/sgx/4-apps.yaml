# Rendered from deploy/helm by `npm run generate`. Do not edit.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: gateway
---
apiVersion: v1
kind: Service
metadata:
  name: explorer
  namespace: mobilecoin
spec:
  selector:
    instance: explorer
  ports:
    - name: http
      port: 9080
      targetPort: http
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  namespace: mobilecoin
spec:
  selector:
    instance: gateway
  ports:
    - name: http
      port: 9070
      targetPort: http
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: wallet-service
  namespace: mobilecoin
spec:
  selector:
    instance: wallet-service
  ports:
    - name: api
      port: 9090
      targetPort: api
  sessionAffinity: ClientIP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
  namespace: mobilecoin
  labels:
    app: gateway
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  selector:
    matchLabels:
      app: gateway
      instance: gateway
  template:
    metadata:
      labels:
        app: gateway
        instance: gateway
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: gateway
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: gateway
      serviceAccountName: default
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        runAsGroup: 10001
        runAsUser: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: gateway
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: network
              mountPath: /config
          args:
            - gateway
          env:
            - name: MC_GATEWAY_NETWORK
              value: /config/wallets.json
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_GATEWAY_TRUSTED_PROXIES
              value: "1"
            - name: MC_GATEWAY_ADMIN_LISTEN_URI
              value: insecure-mca://0.0.0.0:8000/
          ports:
            - name: http
              containerPort: 9070
            - name: admin
              containerPort: 8000
          startupProbe:
            httpGet:
              port: 9070
              path: /health
            periodSeconds: 10
            failureThreshold: 30
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              port: 9070
              path: /health
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              port: 9070
              path: /health
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
      volumes:
        - name: tmp
          emptyDir: {}
        - name: network
          configMap:
            name: wallets
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: explorer
  namespace: mobilecoin
  labels:
    app: explorer
spec:
  replicas: 1
  serviceName: explorer
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: blocks
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: index
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 100Gi
  selector:
    matchLabels:
      app: explorer
      instance: explorer
  template:
    metadata:
      labels:
        app: explorer
        instance: explorer
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: explorer
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: explorer
      serviceAccountName: default
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        runAsGroup: 10001
        runAsUser: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      shareProcessNamespace: true
      initContainers:
        - name: origin
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: origin
              mountPath: /origin
          args:
            - ledger
            - import
            - /blocks/ledger
            - /origin
            - --blocks
            - "1"
        - name: ledger-sync
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
          restartPolicy: Always
          args:
            - ledger-sync
          env:
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_PEER
              value: mc://node1.example.com/,mc://node2.example.com/,mc://node3.example.com/
            - name: MC_TX_SOURCE_URL
              value: s3://blocks/node1?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node2?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node3?region=us-east-1&endpoint=http://object-store:8333
            - name: MC_LEDGER_SYNC_ADMIN_LISTEN_URI
              value: insecure-mca://0.0.0.0:8002/
          ports:
            - name: admin-8002
              containerPort: 8002
          envFrom:
            - secretRef:
                name: archive-reader
        - name: watcher
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 100m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: watcher-config
              mountPath: /config
          restartPolicy: Always
          args:
            - watcher
            - serve
          env:
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_WATCHER_LEDGER_DB
              value: /blocks/ledger
            - name: MC_SOURCES_PATH
              value: /config/watcher.toml
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-watcher://0.0.0.0:3227/
            - name: MC_WATCHER_ADMIN_LISTEN_URI
              value: insecure-mca://0.0.0.0:8003/
          ports:
            - name: admin-8003
              containerPort: 8003
          envFrom:
            - secretRef:
                name: archive-reader
          startupProbe:
            grpc:
              port: 3227
              service: liveness
            periodSeconds: 10
            failureThreshold: 30
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3227
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3227
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
      containers:
        - name: explorer
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 500m
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: index
              mountPath: /index
          args:
            - explorer
          env:
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_PEER
              value: mc://node1.example.com/,mc://node2.example.com/,mc://node3.example.com/
            - name: MC_CHAIN_ID
              value: example
            - name: MC_INDEX_DB
              value: /index/explorer
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_EXPLORER_ADMIN_LISTEN_URI
              value: insecure-mca://0.0.0.0:8000/
          ports:
            - name: http
              containerPort: 9080
            - name: admin
              containerPort: 8000
          startupProbe:
            tcpSocket:
              port: 9080
            periodSeconds: 10
            failureThreshold: 360
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket:
              port: 9080
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              port: 9080
              path: /health
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
      volumes:
        - name: tmp
          emptyDir: {}
        - name: watcher-config
          configMap:
            name: watcher
        - name: origin
          configMap:
            name: origin
            items:
              - key: block.pb
                path: 00/00/00/00/00/00/00/0000000000000000.pb
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: wallet-service
  namespace: mobilecoin
  labels:
    app: wallet-service
spec:
  replicas: 1
  serviceName: wallet-service
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: blocks
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: wallet
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
  selector:
    matchLabels:
      app: wallet-service
      instance: wallet-service
  template:
    metadata:
      labels:
        app: wallet-service
        instance: wallet-service
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: wallet-service
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: wallet-service
      serviceAccountName: default
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        runAsGroup: 10001
        runAsUser: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: check-secrets
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
          command:
            - sh
            - -c
            - ': "${MC_API_KEY:?set it in the wallet-service Secret}" "${MC_PASSWORD:?set it in the wallet-service Secret}"'
          envFrom:
            - secretRef:
                name: wallet-service
        - name: origin
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: origin
              mountPath: /origin
          args:
            - ledger
            - import
            - /blocks/ledger
            - /origin
            - --blocks
            - "1"
      containers:
        - name: wallet-service
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: wallet
              mountPath: /wallet
            - name: network
              mountPath: /config
          args:
            - wallet-service
            - --no-mobilecoind
          env:
            - name: MC_WALLET_NETWORK
              value: /config/wallets.json
            - name: MC_CHAIN_ID
              value: example
            - name: MC_WALLET_DB
              value: /wallet/store
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_PEER
              value: mc://node1.example.com/,mc://node2.example.com/,mc://node3.example.com/
            - name: MC_TX_SOURCE_URL
              value: s3://blocks/node1?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node2?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node3?region=us-east-1&endpoint=http://object-store:8333
          envFrom:
            - secretRef:
                name: wallet-service
            - secretRef:
                name: archive-reader
          ports:
            - name: api
              containerPort: 9090
          startupProbe:
            httpGet:
              port: 9090
              path: /live
            periodSeconds: 10
            failureThreshold: 360
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              port: 9090
              path: /live
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              port: 9090
              path: /live
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
      volumes:
        - name: tmp
          emptyDir: {}
        - name: network
          configMap:
            name: wallets
        - name: origin
          configMap:
            name: origin
            items:
              - key: block.pb
                path: 00/00/00/00/00/00/00/0000000000000000.pb
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: explorer
  namespace: mobilecoin
  annotations:
    haproxy.org/backend-config-snippet: http-request deny if { path,url_dec -m sub metrics }
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - explorer.example.com
      secretName: explorer-tls
  rules:
    - host: explorer.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: explorer
                port:
                  name: http
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: gateway
  namespace: mobilecoin
  annotations:
    haproxy.org/backend-config-snippet: |-
      http-request deny deny_status 429 if { path_sub /block_wait. } { be_conn gt 2000 }
      http-response set-header Strict-Transport-Security max-age=31536000
      http-response replace-header Set-Cookie (.*) '\1; Secure'
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - wallet.example.com
      secretName: gateway-tls
  rules:
    - host: wallet.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: gateway
                port:
                  name: http
