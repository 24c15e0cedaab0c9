apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fog-ingest
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: fog-ingest
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: fog-ingest
  labels:
    app: fog-ingest
  namespace: mobilecoin
spec:
  replicas: 2
  serviceName: fog-ingest
  podManagementPolicy: Parallel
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: fog-ingest
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-ingest
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: authority
          image: registry.example.com/mobilecoin-ts:0.4.0
          command:
            - sh
            - -c
            - install -m 600 /development-root/* /attestation/
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: development-root
              mountPath: /development-root
              readOnly: true
            - name: attestation
              mountPath: /attestation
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
        - name: origin
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger
            - import
            - /blocks/ledger
            - /origin
          env: []
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: origin
              mountPath: /origin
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
        - name: ledger-sync
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger-sync
          env:
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_PEER
              value: mc://node1.example.com/,mc://node2.example.com/,mc://node3.example.com/
            - name: MC_TX_SOURCE_URL
              value: s3://blocks/node1?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node2?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node3?region=us-east-1&endpoint=http://object-store:8333
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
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
          restartPolicy: Always
        - name: watcher
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - watcher
            - serve
          env:
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_SOURCES_PATH
              value: /config/watcher.toml
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-watcher://0.0.0.0:3227/
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: watcher-config
              mountPath: /config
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
          restartPolicy: Always
      containers:
        - name: fog-ingest-server
          image: registry.example.com/mobilecoin-ts:0.4.0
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
            - name: MC_ENCLAVE_MODE
              value: process
            - name: MC_DEVELOPMENT_ROOT
              value: /attestation
            - name: MC_SEAL_FOLDER
              value: /state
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: attestation
              mountPath: /attestation
            - name: blocks
              mountPath: /blocks
            - name: state
              mountPath: /state
          resources:
            requests:
              cpu: "1"
              memory: 7Gi
            limits:
              memory: 7Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: attestation
          emptyDir: {}
        - name: development-root
          secret:
            secretName: development-root
        - name: watcher-config
          configMap:
            name: watcher
        - name: origin
          configMap:
            name: origin
            items:
              - key: block.pb
                path: 00/00/00/00/00/00/00/0000000000000000.pb
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: blocks
      spec:
        storageClassName: standard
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
        storageClassName: standard
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: fog-ingest
  namespace: mobilecoin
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
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fog-report
  labels:
    app: fog-report
  namespace: mobilecoin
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: fog-report
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-report
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers: []
      containers:
        - name: fog-report-server
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - fog-report-server
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: practice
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: certificates
              mountPath: /certs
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
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: certificates
          secret:
            secretName: fog-report-signing-cert
---
apiVersion: v1
kind: Service
metadata:
  name: fog-report
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-report
  namespace: mobilecoin
spec:
  selector:
    instance: fog-report
  ports:
    - name: client
      port: 3222
      targetPort: client
  sessionAffinity: ClientIP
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
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fog-view
  labels:
    app: fog-view
  namespace: mobilecoin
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: fog-view
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-view
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: authority
          image: registry.example.com/mobilecoin-ts:0.4.0
          command:
            - sh
            - -c
            - install -m 600 /development-root/* /attestation/
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: development-root
              mountPath: /development-root
              readOnly: true
            - name: attestation
              mountPath: /attestation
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
      containers:
        - name: fog-view-router
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - fog-view-router
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: practice
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-view://0.0.0.0:3225/
            - name: MC_CLIENT_RESPONDER_ID
              value: fog.example.com:443
            - name: MC_VIEW_SHARD_URIS
              value: insecure-fog-view-store://fog-view-store-0:3225/?sharding_strategy=0-4000000,insecure-fog-view-store://fog-view-store-1:3225/?sharding_strategy=4000000-8000000
            - name: MC_ENCLAVE_MODE
              value: process
            - name: MC_DEVELOPMENT_ROOT
              value: /attestation
            - name: MC_SEAL_FOLDER
              value: /tmp/seal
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: attestation
              mountPath: /attestation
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
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: attestation
          emptyDir: {}
        - name: development-root
          secret:
            secretName: development-root
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-view
  namespace: mobilecoin
spec:
  selector:
    instance: fog-view
  ports:
    - name: client
      port: 3225
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fog-view-store-0
  labels:
    app: fog-view-store
  namespace: mobilecoin
spec:
  replicas: 1
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: fog-view-store
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-view-store
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: authority
          image: registry.example.com/mobilecoin-ts:0.4.0
          command:
            - sh
            - -c
            - install -m 600 /development-root/* /attestation/
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: development-root
              mountPath: /development-root
              readOnly: true
            - name: attestation
              mountPath: /attestation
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
      containers:
        - name: fog-view-store
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - fog-view-store
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: practice
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-view-store://0.0.0.0:3225/
            - name: MC_CLIENT_RESPONDER_ID
              value: fog-view-store-0:3225
            - name: MC_SHARDING_STRATEGY
              value: 0-4000000
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_ENCLAVE_MODE
              value: process
            - name: MC_DEVELOPMENT_ROOT
              value: /attestation
            - name: MC_SEAL_FOLDER
              value: /tmp/seal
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
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: attestation
              mountPath: /attestation
          resources:
            requests:
              cpu: "1"
              memory: 10Gi
            limits:
              memory: 10Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: attestation
          emptyDir: {}
        - name: development-root
          secret:
            secretName: development-root
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-0
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-view-store-0
  namespace: mobilecoin
spec:
  selector:
    instance: fog-view-store-0
  ports:
    - name: client
      port: 3225
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fog-view-store-1
  labels:
    app: fog-view-store
  namespace: mobilecoin
spec:
  replicas: 1
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: fog-view-store
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-view-store
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: authority
          image: registry.example.com/mobilecoin-ts:0.4.0
          command:
            - sh
            - -c
            - install -m 600 /development-root/* /attestation/
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: development-root
              mountPath: /development-root
              readOnly: true
            - name: attestation
              mountPath: /attestation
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
      containers:
        - name: fog-view-store
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - fog-view-store
          env:
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_CHAIN_ID
              value: practice
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-view-store://0.0.0.0:3225/
            - name: MC_CLIENT_RESPONDER_ID
              value: fog-view-store-1:3225
            - name: MC_SHARDING_STRATEGY
              value: 4000000-8000000
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_ENCLAVE_MODE
              value: process
            - name: MC_DEVELOPMENT_ROOT
              value: /attestation
            - name: MC_SEAL_FOLDER
              value: /tmp/seal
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
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: attestation
              mountPath: /attestation
          resources:
            requests:
              cpu: "1"
              memory: 10Gi
            limits:
              memory: 10Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: attestation
          emptyDir: {}
        - name: development-root
          secret:
            secretName: development-root
---
apiVersion: v1
kind: Service
metadata:
  name: fog-view-store-1
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-view-store-1
  namespace: mobilecoin
spec:
  selector:
    instance: fog-view-store-1
  ports:
    - name: client
      port: 3225
      targetPort: client
  sessionAffinity: ClientIP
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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: fog-ledger
  labels:
    app: fog-ledger
  namespace: mobilecoin
spec:
  replicas: 2
  serviceName: fog-ledger
  podManagementPolicy: Parallel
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: fog-ledger
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: fog-ledger
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: authority
          image: registry.example.com/mobilecoin-ts:0.4.0
          command:
            - sh
            - -c
            - install -m 600 /development-root/* /attestation/
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: development-root
              mountPath: /development-root
              readOnly: true
            - name: attestation
              mountPath: /attestation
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
        - name: origin
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger
            - import
            - /blocks/ledger
            - /origin
          env: []
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: origin
              mountPath: /origin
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
        - name: ledger-sync
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger-sync
          env:
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_PEER
              value: mc://node1.example.com/,mc://node2.example.com/,mc://node3.example.com/
            - name: MC_TX_SOURCE_URL
              value: s3://blocks/node1?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node2?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node3?region=us-east-1&endpoint=http://object-store:8333
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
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
          restartPolicy: Always
        - name: watcher
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - watcher
            - serve
          env:
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_SOURCES_PATH
              value: /config/watcher.toml
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-watcher://0.0.0.0:3227/
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: watcher-config
              mountPath: /config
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
          restartPolicy: Always
      containers:
        - name: fog-ledger-router
          image: registry.example.com/mobilecoin-ts:0.4.0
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
              value: practice
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-fog-ledger://0.0.0.0:3228/
            - name: MC_CLIENT_RESPONDER_ID
              value: fog.example.com:443
            - name: MC_KEY_IMAGE_SHARD_URIS
              value: insecure-key-image-store://key-image-store-0:3228/?sharding_strategy=0-4000000,insecure-key-image-store://key-image-store-1:3228/?sharding_strategy=4000000-8000000
            - name: MC_ENCLAVE_MODE
              value: process
            - name: MC_DEVELOPMENT_ROOT
              value: /attestation
            - name: MC_SEAL_FOLDER
              value: /tmp/seal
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: attestation
              mountPath: /attestation
            - name: blocks
              mountPath: /blocks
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
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: attestation
          emptyDir: {}
        - name: development-root
          secret:
            secretName: development-root
        - name: watcher-config
          configMap:
            name: watcher
        - name: origin
          configMap:
            name: origin
            items:
              - key: block.pb
                path: 00/00/00/00/00/00/00/0000000000000000.pb
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: blocks
      spec:
        storageClassName: standard
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
---
apiVersion: v1
kind: Service
metadata:
  name: fog-ledger
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-fog-ledger
  namespace: mobilecoin
spec:
  selector:
    instance: fog-ledger
  ports:
    - name: client
      port: 3228
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: key-image-store-0
  labels:
    app: key-image-store
  namespace: mobilecoin
spec:
  replicas: 1
  serviceName: key-image-store-0
  podManagementPolicy: Parallel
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: key-image-store
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: key-image-store
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: authority
          image: registry.example.com/mobilecoin-ts:0.4.0
          command:
            - sh
            - -c
            - install -m 600 /development-root/* /attestation/
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: development-root
              mountPath: /development-root
              readOnly: true
            - name: attestation
              mountPath: /attestation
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
        - name: origin
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger
            - import
            - /blocks/ledger
            - /origin
          env: []
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: origin
              mountPath: /origin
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
        - name: ledger-sync
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger-sync
          env:
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_PEER
              value: mc://node1.example.com/,mc://node2.example.com/,mc://node3.example.com/
            - name: MC_TX_SOURCE_URL
              value: s3://blocks/node1?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node2?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node3?region=us-east-1&endpoint=http://object-store:8333
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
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
          restartPolicy: Always
        - name: watcher
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - watcher
            - serve
          env:
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_SOURCES_PATH
              value: /config/watcher.toml
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-watcher://0.0.0.0:3227/
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: watcher-config
              mountPath: /config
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
          restartPolicy: Always
      containers:
        - name: key-image-store
          image: registry.example.com/mobilecoin-ts:0.4.0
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
              value: practice
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-key-image-store://0.0.0.0:3228/
            - name: MC_CLIENT_RESPONDER_ID
              value: key-image-store-0:3228
            - name: MC_SHARDING_STRATEGY
              value: 0-4000000
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_ENCLAVE_MODE
              value: process
            - name: MC_DEVELOPMENT_ROOT
              value: /attestation
            - name: MC_SEAL_FOLDER
              value: /tmp/seal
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: attestation
              mountPath: /attestation
            - name: blocks
              mountPath: /blocks
          resources:
            requests:
              cpu: "1"
              memory: 4Gi
            limits:
              memory: 4Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: attestation
          emptyDir: {}
        - name: development-root
          secret:
            secretName: development-root
        - name: watcher-config
          configMap:
            name: watcher
        - name: origin
          configMap:
            name: origin
            items:
              - key: block.pb
                path: 00/00/00/00/00/00/00/0000000000000000.pb
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: blocks
      spec:
        storageClassName: standard
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-0
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-key-image-store-0
  namespace: mobilecoin
spec:
  selector:
    instance: key-image-store-0
  ports:
    - name: client
      port: 3228
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: key-image-store-1
  labels:
    app: key-image-store
  namespace: mobilecoin
spec:
  replicas: 1
  serviceName: key-image-store-1
  podManagementPolicy: Parallel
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
        prometheus.io/scrape: "true"
        prometheus.io/port: "8000"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: key-image-store
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: key-image-store
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: authority
          image: registry.example.com/mobilecoin-ts:0.4.0
          command:
            - sh
            - -c
            - install -m 600 /development-root/* /attestation/
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: development-root
              mountPath: /development-root
              readOnly: true
            - name: attestation
              mountPath: /attestation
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
        - name: origin
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger
            - import
            - /blocks/ledger
            - /origin
          env: []
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: origin
              mountPath: /origin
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
        - name: ledger-sync
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - ledger-sync
          env:
            - name: MC_LEDGER_DB
              value: /blocks/ledger
            - name: MC_PEER
              value: mc://node1.example.com/,mc://node2.example.com/,mc://node3.example.com/
            - name: MC_TX_SOURCE_URL
              value: s3://blocks/node1?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node2?region=us-east-1&endpoint=http://object-store:8333,s3://blocks/node3?region=us-east-1&endpoint=http://object-store:8333
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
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
          restartPolicy: Always
        - name: watcher
          image: registry.example.com/mobilecoin-ts:0.4.0
          args:
            - watcher
            - serve
          env:
            - name: MC_WATCHER_DB
              value: /blocks/watcher
            - name: MC_SOURCES_PATH
              value: /config/watcher.toml
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-watcher://0.0.0.0:3227/
          envFrom:
            - secretRef:
                name: archive-reader
          ports: []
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: blocks
              mountPath: /blocks
            - name: watcher-config
              mountPath: /config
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
          restartPolicy: Always
      containers:
        - name: key-image-store
          image: registry.example.com/mobilecoin-ts:0.4.0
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
              value: practice
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-key-image-store://0.0.0.0:3228/
            - name: MC_CLIENT_RESPONDER_ID
              value: key-image-store-1:3228
            - name: MC_SHARDING_STRATEGY
              value: 4000000-8000000
            - name: MC_OMAP_CAPACITY
              value: "12582912"
            - name: MC_ENCLAVE_MODE
              value: process
            - name: MC_DEVELOPMENT_ROOT
              value: /attestation
            - name: MC_SEAL_FOLDER
              value: /tmp/seal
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: attestation
              mountPath: /attestation
            - name: blocks
              mountPath: /blocks
          resources:
            requests:
              cpu: "1"
              memory: 4Gi
            limits:
              memory: 4Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
        - name: admin
          image: registry.example.com/mobilecoin-ts:0.4.0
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
          volumeMounts:
            - name: tmp
              mountPath: /tmp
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
      volumes:
        - name: tmp
          emptyDir: {}
        - name: attestation
          emptyDir: {}
        - name: development-root
          secret:
            secretName: development-root
        - name: watcher-config
          configMap:
            name: watcher
        - name: origin
          configMap:
            name: origin
            items:
              - key: block.pb
                path: 00/00/00/00/00/00/00/0000000000000000.pb
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: blocks
      spec:
        storageClassName: standard
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
---
apiVersion: v1
kind: Service
metadata:
  name: key-image-store-1
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-key-image-store-1
  namespace: mobilecoin
spec:
  selector:
    instance: key-image-store-1
  ports:
    - name: client
      port: 3228
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: fog
  annotations:
    haproxy.org/server-proto: h2
    haproxy.org/timeout-client: 239s
    haproxy.org/timeout-server: 239s
  namespace: mobilecoin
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
          - path: /report.ReportAPI
            pathType: Prefix
            backend:
              service:
                name: fog-report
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
          - path: /gw/report.ReportAPI
            pathType: Prefix
            backend:
              service:
                name: fog-report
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
