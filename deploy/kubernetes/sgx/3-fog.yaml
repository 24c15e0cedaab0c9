# Rendered from deploy/helm by `npm run generate`. Do not edit.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fog-ingest
  namespace: mobilecoin
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: fog-ingest
      instance: fog-ingest
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fog-report
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: fog-report
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fog-view
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: fog-view
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fog-view-store-0
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: fog-view-store
      instance: fog-view-store-0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fog-view-store-1
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: fog-view-store
      instance: fog-view-store-1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fog-ledger
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: fog-ledger
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: key-image-store-0
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: key-image-store
      instance: key-image-store-0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: key-image-store-1
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: key-image-store
      instance: key-image-store-1
---
apiVersion: v1
kind: Service
metadata:
  name: fog-ingest
  namespace: mobilecoin
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  selector:
    instance: fog-ingest
  ports:
    - name: client
      port: 3226
      targetPort: client
    - name: peer
      port: 8090
      targetPort: peer
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: fog-report
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-report
spec:
  selector:
    instance: fog-report
  ports:
    - name: client
      port: 3222
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-view
spec:
  selector:
    instance: fog-view
  ports:
    - name: client
      port: 3225
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-0-0
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: fog-view-store-0-0
  ports:
    - name: client
      port: 3225
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-0-1
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: fog-view-store-0-1
  ports:
    - name: client
      port: 3225
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-0
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-view-store-0
spec:
  selector:
    instance: fog-view-store-0
  ports:
    - name: client
      port: 3225
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-1-0
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: fog-view-store-1-0
  ports:
    - name: client
      port: 3225
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-1-1
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: fog-view-store-1-1
  ports:
    - name: client
      port: 3225
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-1
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-view-store-1
spec:
  selector:
    instance: fog-view-store-1
  ports:
    - name: client
      port: 3225
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: fog-ledger
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-ledger
spec:
  selector:
    instance: fog-ledger
  ports:
    - name: client
      port: 3228
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-0-0
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: key-image-store-0-0
  ports:
    - name: client
      port: 3228
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-0-1
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: key-image-store-0-1
  ports:
    - name: client
      port: 3228
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-0
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-key-image-store-0
spec:
  selector:
    instance: key-image-store-0
  ports:
    - name: client
      port: 3228
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-1-0
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: key-image-store-1-0
  ports:
    - name: client
      port: 3228
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-1-1
  namespace: mobilecoin
spec:
  selector:
    statefulset.kubernetes.io/pod-name: key-image-store-1-1
  ports:
    - name: client
      port: 3228
      targetPort: client
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-1
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-key-image-store-1
spec:
  selector:
    instance: key-image-store-1
  ports:
    - name: client
      port: 3228
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fog-overseer
  namespace: mobilecoin
  labels:
    app: fog-overseer
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: fog-overseer
      instance: fog-overseer
  template:
    metadata:
      labels:
        app: fog-overseer
        instance: fog-overseer
      annotations:
        prometheus.io/port: "4266"
        prometheus.io/scrape: "true"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: fog-overseer
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-overseer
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
        - name: fog-overseer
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
          args:
            - fog-overseer
          env:
            - name: MC_OVERSEER_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_INGEST_CLUSTER_URIS
              value: insecure-fog-ingest://fog-ingest-0.fog-ingest.mobilecoin.svc:3226/,insecure-fog-ingest://fog-ingest-1.fog-ingest.mobilecoin.svc:3226/
            - name: MC_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  name: admin-token
                  key: MC_ADMIN_TOKEN
          envFrom:
            - secretRef:
                name: recovery-database
          ports:
            - name: admin
              containerPort: 4266
          startupProbe:
            httpGet:
              port: 4266
              path: /status
            periodSeconds: 10
            failureThreshold: 30
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              port: 4266
              path: /status
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              port: 4266
              path: /status
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
      volumes:
        - name: tmp
          emptyDir: {}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fog-report
  namespace: mobilecoin
  labels:
    app: fog-report
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  selector:
    matchLabels:
      app: fog-report
      instance: fog-report
  template:
    metadata:
      labels:
        app: fog-report
        instance: fog-report
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: fog-report
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-report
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
        - name: fog-report-server
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 250m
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
            - name: certificates
              mountPath: /certs
          args:
            - fog-report-server
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: example
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog://0.0.0.0:3222/
            - name: MC_SIGNING_CHAIN
              value: /certs/tls.crt
            - name: MC_SIGNING_KEY
              value: /certs/tls.key
          envFrom:
            - secretRef:
                name: recovery-database
          ports:
            - name: client
              containerPort: 3222
          startupProbe:
            grpc:
              port: 3222
              service: liveness
            periodSeconds: 10
            failureThreshold: 30
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3222
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3222
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
      volumes:
        - name: tmp
          emptyDir: {}
        - name: certificates
          secret:
            secretName: fog-report-signing-cert
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fog-view
  namespace: mobilecoin
  labels:
    app: fog-view
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  selector:
    matchLabels:
      app: fog-view
      instance: fog-view
  template:
    metadata:
      labels:
        app: fog-view
        instance: fog-view
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
        sgx.intel.com/quote-provider: aesmd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: fog-view
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-view
      nodeSelector:
        dcap: "true"
      tolerations:
        - effect: NoSchedule
          key: dcap
          operator: Equal
          value: "true"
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
        - name: fog-view-router
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
          args:
            - fog-view-router
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: example
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-view://0.0.0.0:3225/
            - name: MC_CLIENT_RESPONDER_ID
              value: fog.example.com:443
            - name: MC_VIEW_SHARD_URIS
              value: insecure-fog-view-store://fog-view-store-0-0:3225/,insecure-fog-view-store://fog-view-store-0-1:3225/,insecure-fog-view-store://fog-view-store-1-0:3225/,insecure-fog-view-store://fog-view-store-1-1:3225/
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/fog-view
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          ports:
            - name: client
              containerPort: 3225
          startupProbe:
            grpc:
              port: 3225
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3225
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3225
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
        - name: aesmd
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: pccs
              mountPath: /etc/sgx_default_qcnl.conf
              subPath: sgx_default_qcnl.conf
          command:
            - /opt/intel/sgx-aesm-service/aesm/aesm_service
            - --no-daemon
          env:
            - name: AESM_PATH
              value: /opt/intel/sgx-aesm-service/aesm
            - name: LD_LIBRARY_PATH
              value: /opt/intel/sgx-aesm-service/aesm
      volumes:
        - name: tmp
          emptyDir: {}
        - name: aesmd-socket
          emptyDir: {}
        - name: pccs
          configMap:
            name: pccs
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: fog-ingest
  namespace: mobilecoin
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
  labels:
    app: fog-ingest
spec:
  replicas: 2
  serviceName: fog-ingest
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
    rollingUpdate: null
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
        name: state
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
  selector:
    matchLabels:
      app: fog-ingest
      instance: fog-ingest
  template:
    metadata:
      labels:
        app: fog-ingest
        instance: fog-ingest
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
        sgx.intel.com/quote-provider: aesmd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: fog-ingest
                  instance: fog-ingest
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-ingest
              instance: fog-ingest
      nodeSelector:
        dcap: "true"
      tolerations:
        - effect: NoSchedule
          key: dcap
          operator: Equal
          value: "true"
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
        - name: fog-ingest-server
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: blocks
              mountPath: /blocks
            - name: state
              mountPath: /state
          args:
            - fog-ingest-server
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MC_LOCAL_NODE_ID
              value: $(POD_NAME).fog-ingest.mobilecoin.svc:8090
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  name: admin-token
                  key: MC_ADMIN_TOKEN
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-ingest://0.0.0.0:3226/
            - name: MC_PEER_LISTEN_URI
              value: insecure-igp://0.0.0.0:8090/
            - name: MC_PEERS
              value: insecure-igp://fog-ingest-0.fog-ingest.mobilecoin.svc:8090/,insecure-igp://fog-ingest-1.fog-ingest.mobilecoin.svc:8090/
            - name: MC_STATE_FILE
              value: /state/ingest
            - name: MC_PUBKEY_EXPIRY_WINDOW
              value: "100"
            - name: MC_USER_CAPACITY
              value: "16777216"
            - name: MC_AUTOMATIC_FAILOVER
              value: "true"
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/fog-ingest
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          envFrom:
            - secretRef:
                name: recovery-database
          ports:
            - name: client
              containerPort: 3226
            - name: peer
              containerPort: 8090
          startupProbe:
            grpc:
              port: 3226
              service: liveness
            periodSeconds: 10
            failureThreshold: 360
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3226
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3226
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
        - name: aesmd
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: pccs
              mountPath: /etc/sgx_default_qcnl.conf
              subPath: sgx_default_qcnl.conf
          command:
            - /opt/intel/sgx-aesm-service/aesm/aesm_service
            - --no-daemon
          env:
            - name: AESM_PATH
              value: /opt/intel/sgx-aesm-service/aesm
            - name: LD_LIBRARY_PATH
              value: /opt/intel/sgx-aesm-service/aesm
      volumes:
        - name: tmp
          emptyDir: {}
        - name: aesmd-socket
          emptyDir: {}
        - name: pccs
          configMap:
            name: pccs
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
  name: fog-view-store-0
  namespace: mobilecoin
  labels:
    app: fog-view-store
spec:
  replicas: 2
  serviceName: fog-view-store-0
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: fog-view-store
      instance: fog-view-store-0
  template:
    metadata:
      labels:
        app: fog-view-store
        instance: fog-view-store-0
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
        sgx.intel.com/quote-provider: aesmd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: fog-view-store
                  instance: fog-view-store-0
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-view-store
              instance: fog-view-store-0
      nodeSelector:
        dcap: "true"
      tolerations:
        - effect: NoSchedule
          key: dcap
          operator: Equal
          value: "true"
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
        - name: fog-view-store
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
          args:
            - fog-view-store
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: example
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-view-store://0.0.0.0:3225/
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MC_CLIENT_RESPONDER_ID
              value: $(POD_NAME):3225
            - name: MC_SHARDING_STRATEGY
              value: 0-4000000
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_PARTITIONS
              value: "1"
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/fog-view
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          envFrom:
            - secretRef:
                name: recovery-database
          ports:
            - name: client
              containerPort: 3225
          startupProbe:
            grpc:
              port: 3225
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3225
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3225
            successThreshold: 2
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
        - name: aesmd
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: pccs
              mountPath: /etc/sgx_default_qcnl.conf
              subPath: sgx_default_qcnl.conf
          command:
            - /opt/intel/sgx-aesm-service/aesm/aesm_service
            - --no-daemon
          env:
            - name: AESM_PATH
              value: /opt/intel/sgx-aesm-service/aesm
            - name: LD_LIBRARY_PATH
              value: /opt/intel/sgx-aesm-service/aesm
      volumes:
        - name: tmp
          emptyDir: {}
        - name: aesmd-socket
          emptyDir: {}
        - name: pccs
          configMap:
            name: pccs
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: fog-view-store-1
  namespace: mobilecoin
  labels:
    app: fog-view-store
spec:
  replicas: 2
  serviceName: fog-view-store-1
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: fog-view-store
      instance: fog-view-store-1
  template:
    metadata:
      labels:
        app: fog-view-store
        instance: fog-view-store-1
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
        sgx.intel.com/quote-provider: aesmd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: fog-view-store
                  instance: fog-view-store-1
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-view-store
              instance: fog-view-store-1
      nodeSelector:
        dcap: "true"
      tolerations:
        - effect: NoSchedule
          key: dcap
          operator: Equal
          value: "true"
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
        - name: fog-view-store
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
          args:
            - fog-view-store
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: example
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-view-store://0.0.0.0:3225/
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MC_CLIENT_RESPONDER_ID
              value: $(POD_NAME):3225
            - name: MC_SHARDING_STRATEGY
              value: 4000000-
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_PARTITIONS
              value: "1"
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/fog-view
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          envFrom:
            - secretRef:
                name: recovery-database
          ports:
            - name: client
              containerPort: 3225
          startupProbe:
            grpc:
              port: 3225
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3225
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3225
            successThreshold: 2
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
        - name: aesmd
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: pccs
              mountPath: /etc/sgx_default_qcnl.conf
              subPath: sgx_default_qcnl.conf
          command:
            - /opt/intel/sgx-aesm-service/aesm/aesm_service
            - --no-daemon
          env:
            - name: AESM_PATH
              value: /opt/intel/sgx-aesm-service/aesm
            - name: LD_LIBRARY_PATH
              value: /opt/intel/sgx-aesm-service/aesm
      volumes:
        - name: tmp
          emptyDir: {}
        - name: aesmd-socket
          emptyDir: {}
        - name: pccs
          configMap:
            name: pccs
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: fog-ledger
  namespace: mobilecoin
  labels:
    app: fog-ledger
spec:
  replicas: 2
  serviceName: fog-ledger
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
  selector:
    matchLabels:
      app: fog-ledger
      instance: fog-ledger
  template:
    metadata:
      labels:
        app: fog-ledger
        instance: fog-ledger
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
        sgx.intel.com/quote-provider: aesmd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: fog-ledger
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-ledger
      nodeSelector:
        dcap: "true"
      tolerations:
        - effect: NoSchedule
          key: dcap
          operator: Equal
          value: "true"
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
        - name: fog-ledger-router
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: blocks
              mountPath: /blocks
          args:
            - fog-ledger-router
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_CHAIN_ID
              value: example
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-ledger://0.0.0.0:3228/
            - name: MC_CLIENT_RESPONDER_ID
              value: fog.example.com:443
            - name: MC_KEY_IMAGE_SHARD_URIS
              value: insecure-key-image-store://key-image-store-0-0:3228/,insecure-key-image-store://key-image-store-0-1:3228/,insecure-key-image-store://key-image-store-1-0:3228/,insecure-key-image-store://key-image-store-1-1:3228/
            - name: MC_OBLIVIOUS_OUTPUTS
              value: "12582912"
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/fog-ledger
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          ports:
            - name: client
              containerPort: 3228
          startupProbe:
            grpc:
              port: 3228
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3228
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3228
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
        - name: aesmd
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: pccs
              mountPath: /etc/sgx_default_qcnl.conf
              subPath: sgx_default_qcnl.conf
          command:
            - /opt/intel/sgx-aesm-service/aesm/aesm_service
            - --no-daemon
          env:
            - name: AESM_PATH
              value: /opt/intel/sgx-aesm-service/aesm
            - name: LD_LIBRARY_PATH
              value: /opt/intel/sgx-aesm-service/aesm
      volumes:
        - name: tmp
          emptyDir: {}
        - name: aesmd-socket
          emptyDir: {}
        - name: pccs
          configMap:
            name: pccs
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
  name: key-image-store-0
  namespace: mobilecoin
  labels:
    app: key-image-store
spec:
  replicas: 2
  serviceName: key-image-store-0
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
  selector:
    matchLabels:
      app: key-image-store
      instance: key-image-store-0
  template:
    metadata:
      labels:
        app: key-image-store
        instance: key-image-store-0
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
        sgx.intel.com/quote-provider: aesmd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: key-image-store
                  instance: key-image-store-0
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: key-image-store
              instance: key-image-store-0
      nodeSelector:
        dcap: "true"
      tolerations:
        - effect: NoSchedule
          key: dcap
          operator: Equal
          value: "true"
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
        - name: key-image-store
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: blocks
              mountPath: /blocks
          args:
            - key-image-store
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_CHAIN_ID
              value: example
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-key-image-store://0.0.0.0:3228/
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MC_CLIENT_RESPONDER_ID
              value: $(POD_NAME):3228
            - name: MC_SHARDING_STRATEGY
              value: 0-4000000
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_PARTITIONS
              value: "1"
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/fog-ledger
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          ports:
            - name: client
              containerPort: 3228
          startupProbe:
            grpc:
              port: 3228
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3228
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3228
            successThreshold: 2
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
        - name: aesmd
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: pccs
              mountPath: /etc/sgx_default_qcnl.conf
              subPath: sgx_default_qcnl.conf
          command:
            - /opt/intel/sgx-aesm-service/aesm/aesm_service
            - --no-daemon
          env:
            - name: AESM_PATH
              value: /opt/intel/sgx-aesm-service/aesm
            - name: LD_LIBRARY_PATH
              value: /opt/intel/sgx-aesm-service/aesm
      volumes:
        - name: tmp
          emptyDir: {}
        - name: aesmd-socket
          emptyDir: {}
        - name: pccs
          configMap:
            name: pccs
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
  name: key-image-store-1
  namespace: mobilecoin
  labels:
    app: key-image-store
spec:
  replicas: 2
  serviceName: key-image-store-1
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
  selector:
    matchLabels:
      app: key-image-store
      instance: key-image-store-1
  template:
    metadata:
      labels:
        app: key-image-store
        instance: key-image-store-1
      annotations:
        prometheus.io/port: "8000"
        prometheus.io/scrape: "true"
        sgx.intel.com/quote-provider: aesmd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: key-image-store
                  instance: key-image-store-1
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: key-image-store
              instance: key-image-store-1
      nodeSelector:
        dcap: "true"
      tolerations:
        - effect: NoSchedule
          key: dcap
          operator: Equal
          value: "true"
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
        - name: key-image-store
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "1"
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 17Gi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: blocks
              mountPath: /blocks
          args:
            - key-image-store
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_CHAIN_ID
              value: example
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-key-image-store://0.0.0.0:3228/
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MC_CLIENT_RESPONDER_ID
              value: $(POD_NAME):3228
            - name: MC_SHARDING_STRATEGY
              value: 4000000-
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_PARTITIONS
              value: "1"
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/fog-ledger
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          ports:
            - name: client
              containerPort: 3228
          startupProbe:
            grpc:
              port: 3228
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3228
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3228
            successThreshold: 2
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: admin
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
          args:
            - admin-http-gateway
          env:
            - name: MC_LISTEN_HOST
              value: 0.0.0.0
            - name: MC_LISTEN_PORT
              value: "8000"
            - name: MC_ADMIN_URI
              value: insecure-mca://127.0.0.1:8001/
          ports:
            - name: admin
              containerPort: 8000
        - name: aesmd
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: 50m
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 512Mi
              sgx.intel.com/epc: 512Ki
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: aesmd-socket
              mountPath: /var/run/aesmd
            - name: pccs
              mountPath: /etc/sgx_default_qcnl.conf
              subPath: sgx_default_qcnl.conf
          command:
            - /opt/intel/sgx-aesm-service/aesm/aesm_service
            - --no-daemon
          env:
            - name: AESM_PATH
              value: /opt/intel/sgx-aesm-service/aesm
            - name: LD_LIBRARY_PATH
              value: /opt/intel/sgx-aesm-service/aesm
      volumes:
        - name: tmp
          emptyDir: {}
        - name: aesmd-socket
          emptyDir: {}
        - name: pccs
          configMap:
            name: pccs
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
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: fog
  namespace: mobilecoin
  annotations:
    haproxy.org/backend-config-snippet: http-request deny deny_status 429 if { path_sub /block_wait. } { be_conn gt 2000 }
    haproxy.org/server-proto: h2
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - fog.example.com
      secretName: fog-tls
  rules:
    - host: fog.example.com
      http:
        paths:
          - path: ///gw/block_wait.FogLedgerWaitAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: ///gw/block_wait.FogViewWaitAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: ///gw/fog_ledger.FogBlockAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: ///gw/fog_ledger.FogKeyImageAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: ///gw/fog_ledger.FogMerkleProofAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: ///gw/fog_ledger.FogUntrustedTxOutApi
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: ///gw/fog_ledger.LedgerAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: ///gw/fog_view.FogViewAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: ///gw/fog_view.FogViewRouterAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: ///gw/report.ReportAPI
            pathType: ImplementationSpecific
            backend:
              service:
                name: fog-report
                port:
                  name: client
          - path: /block_wait.FogLedgerWaitAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /block_wait.FogViewWaitAPI
            pathType: Prefix
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: /fog_ledger.FogBlockAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /fog_ledger.FogKeyImageAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /fog_ledger.FogMerkleProofAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /fog_ledger.FogUntrustedTxOutApi
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /fog_ledger.LedgerAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /fog_view.FogViewAPI
            pathType: Prefix
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: /fog_view.FogViewRouterAPI
            pathType: Prefix
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: /gw/block_wait.FogLedgerWaitAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /gw/block_wait.FogViewWaitAPI
            pathType: Prefix
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: /gw/fog_ledger.FogBlockAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /gw/fog_ledger.FogKeyImageAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /gw/fog_ledger.FogMerkleProofAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /gw/fog_ledger.FogUntrustedTxOutApi
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /gw/fog_ledger.LedgerAPI
            pathType: Prefix
            backend:
              service:
                name: fog-ledger
                port:
                  name: client
          - path: /gw/fog_view.FogViewAPI
            pathType: Prefix
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: /gw/fog_view.FogViewRouterAPI
            pathType: Prefix
            backend:
              service:
                name: fog-view
                port:
                  name: client
          - path: /gw/report.ReportAPI
            pathType: Prefix
            backend:
              service:
                name: fog-report
                port:
                  name: client
          - path: /report.ReportAPI
            pathType: Prefix
            backend:
              service:
                name: fog-report
                port:
                  name: client
