# Rendered from deploy/helm by `npm run generate`. Do not edit.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: consensus-node
  namespace: mobilecoin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: consensus-node
---
apiVersion: v1
kind: Service
metadata:
  name: node1
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-node1
spec:
  selector:
    instance: node1
  ports:
    - name: client
      port: 3223
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: node1-peer
  namespace: mobilecoin
spec:
  selector:
    instance: node1
  ports:
    - name: peer
      port: 8443
      targetPort: peer
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: node2
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-node2
spec:
  selector:
    instance: node2
  ports:
    - name: client
      port: 3223
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: node2-peer
  namespace: mobilecoin
spec:
  selector:
    instance: node2
  ports:
    - name: peer
      port: 8443
      targetPort: peer
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: node3
  namespace: mobilecoin
  annotations:
    haproxy.org/cookie-persistence: mobilecoin-node3
spec:
  selector:
    instance: node3
  ports:
    - name: client
      port: 3223
      targetPort: client
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Service
metadata:
  name: node3-peer
  namespace: mobilecoin
spec:
  selector:
    instance: node3
  ports:
    - name: peer
      port: 8443
      targetPort: peer
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node1
  namespace: mobilecoin
  labels:
    app: consensus-node
spec:
  replicas: 1
  serviceName: node1
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
    rollingUpdate: null
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
  selector:
    matchLabels:
      app: consensus-node
      instance: node1
  template:
    metadata:
      labels:
        app: consensus-node
        instance: node1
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
                  app: consensus-node
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: consensus-node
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
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: origin
              mountPath: /origin
          args:
            - ledger
            - import
            - /ledger
            - /origin
            - --blocks
            - "1"
      containers:
        - name: consensus-node
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "2"
              memory: 6Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 6Gi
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
            - name: config
              mountPath: /config
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: data
              mountPath: /sealed
              subPath: sealed
          args:
            - consensus-node
          env:
            - name: MC_MINTING_TRUST_ROOT
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_MINTING_TRUST_ROOT
                  optional: true
            - name: MC_FEE_SPEND_PUBLIC_KEY
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_FEE_SPEND_PUBLIC_KEY
                  optional: true
            - name: MC_FEE_VIEW_PUBLIC_KEY
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_FEE_VIEW_PUBLIC_KEY
                  optional: true
            - name: MC_CHAIN_ID
              value: example
            - name: MC_BLOCK_VERSION
              value: "4"
            - name: MC_CLIENT_RESPONDER_ID
              value: node1.example.com:443
            - name: MC_PEER_RESPONDER_ID
              value: peer1.example.com:443
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-mc://0.0.0.0:3223/
            - name: MC_PEER_LISTEN_URI
              value: insecure-mcp://0.0.0.0:8443/
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_NETWORK
              value: /config/network.toml
            - name: MC_TOKENS
              value: /config/tokens.json
            - name: MC_LEDGER_PATH
              value: /ledger
            - name: MC_SEALED_BLOCK_SIGNING_KEY
              value: /sealed/block-signing-key
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/consensus
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          envFrom:
            - secretRef:
                name: node1-msg-signer-key
            - secretRef:
                name: archive-reader
          ports:
            - name: client
              containerPort: 3223
            - name: peer
              containerPort: 8443
          startupProbe:
            grpc:
              port: 3223
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3223
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3223
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: ledger-distribution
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
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: data
              mountPath: /sealed
              subPath: sealed
          args:
            - ledger-distribution
          env:
            - name: MC_LEDGER_PATH
              value: /ledger
            - name: MC_DEST
              value: s3://blocks/node1?region=us-east-1&endpoint=http://object-store:8333
            - name: MC_DISTRIBUTION_ADMIN_LISTEN_URI
              value: insecure-mca://0.0.0.0:8004/
          ports:
            - name: admin-8004
              containerPort: 8004
          envFrom:
            - secretRef:
                name: archive-writer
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: node1-network
              - configMap:
                  name: tokens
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
  name: node2
  namespace: mobilecoin
  labels:
    app: consensus-node
spec:
  replicas: 1
  serviceName: node2
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
    rollingUpdate: null
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
  selector:
    matchLabels:
      app: consensus-node
      instance: node2
  template:
    metadata:
      labels:
        app: consensus-node
        instance: node2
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
                  app: consensus-node
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: consensus-node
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
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: origin
              mountPath: /origin
          args:
            - ledger
            - import
            - /ledger
            - /origin
            - --blocks
            - "1"
      containers:
        - name: consensus-node
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "2"
              memory: 6Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 6Gi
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
            - name: config
              mountPath: /config
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: data
              mountPath: /sealed
              subPath: sealed
          args:
            - consensus-node
          env:
            - name: MC_MINTING_TRUST_ROOT
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_MINTING_TRUST_ROOT
                  optional: true
            - name: MC_FEE_SPEND_PUBLIC_KEY
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_FEE_SPEND_PUBLIC_KEY
                  optional: true
            - name: MC_FEE_VIEW_PUBLIC_KEY
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_FEE_VIEW_PUBLIC_KEY
                  optional: true
            - name: MC_CHAIN_ID
              value: example
            - name: MC_BLOCK_VERSION
              value: "4"
            - name: MC_CLIENT_RESPONDER_ID
              value: node2.example.com:443
            - name: MC_PEER_RESPONDER_ID
              value: peer2.example.com:443
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-mc://0.0.0.0:3223/
            - name: MC_PEER_LISTEN_URI
              value: insecure-mcp://0.0.0.0:8443/
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_NETWORK
              value: /config/network.toml
            - name: MC_TOKENS
              value: /config/tokens.json
            - name: MC_LEDGER_PATH
              value: /ledger
            - name: MC_SEALED_BLOCK_SIGNING_KEY
              value: /sealed/block-signing-key
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/consensus
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          envFrom:
            - secretRef:
                name: node2-msg-signer-key
            - secretRef:
                name: archive-reader
          ports:
            - name: client
              containerPort: 3223
            - name: peer
              containerPort: 8443
          startupProbe:
            grpc:
              port: 3223
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3223
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3223
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: ledger-distribution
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
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: data
              mountPath: /sealed
              subPath: sealed
          args:
            - ledger-distribution
          env:
            - name: MC_LEDGER_PATH
              value: /ledger
            - name: MC_DEST
              value: s3://blocks/node2?region=us-east-1&endpoint=http://object-store:8333
            - name: MC_DISTRIBUTION_ADMIN_LISTEN_URI
              value: insecure-mca://0.0.0.0:8004/
          ports:
            - name: admin-8004
              containerPort: 8004
          envFrom:
            - secretRef:
                name: archive-writer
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: node2-network
              - configMap:
                  name: tokens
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
  name: node3
  namespace: mobilecoin
  labels:
    app: consensus-node
spec:
  replicas: 1
  serviceName: node3
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
    rollingUpdate: null
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 512Gi
  selector:
    matchLabels:
      app: consensus-node
      instance: node3
  template:
    metadata:
      labels:
        app: consensus-node
        instance: node3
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
                  app: consensus-node
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: consensus-node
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
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: origin
              mountPath: /origin
          args:
            - ledger
            - import
            - /ledger
            - /origin
            - --blocks
            - "1"
      containers:
        - name: consensus-node
          image: registry.example.com/mobilecoin-ts:0.12.0-sgx
          resources:
            requests:
              cpu: "2"
              memory: 6Gi
              sgx.intel.com/epc: 512Ki
            limits:
              memory: 6Gi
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
            - name: config
              mountPath: /config
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: data
              mountPath: /sealed
              subPath: sealed
          args:
            - consensus-node
          env:
            - name: MC_MINTING_TRUST_ROOT
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_MINTING_TRUST_ROOT
                  optional: true
            - name: MC_FEE_SPEND_PUBLIC_KEY
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_FEE_SPEND_PUBLIC_KEY
                  optional: true
            - name: MC_FEE_VIEW_PUBLIC_KEY
              valueFrom:
                configMapKeyRef:
                  name: tokens
                  key: MC_FEE_VIEW_PUBLIC_KEY
                  optional: true
            - name: MC_CHAIN_ID
              value: example
            - name: MC_BLOCK_VERSION
              value: "4"
            - name: MC_CLIENT_RESPONDER_ID
              value: node3.example.com:443
            - name: MC_PEER_RESPONDER_ID
              value: peer3.example.com:443
            - name: MC_CLIENT_LISTEN_URI
              value: insecure-mc://0.0.0.0:3223/
            - name: MC_PEER_LISTEN_URI
              value: insecure-mcp://0.0.0.0:8443/
            - name: MC_ADMIN_LISTEN_URI
              value: insecure-mca://127.0.0.1:8001/
            - name: MC_NETWORK
              value: /config/network.toml
            - name: MC_TOKENS
              value: /config/tokens.json
            - name: MC_LEDGER_PATH
              value: /ledger
            - name: MC_SEALED_BLOCK_SIGNING_KEY
              value: /sealed/block-signing-key
            - name: MC_ENCLAVE_MODE
              value: gramine
            - name: MC_GRAMINE_MANIFEST
              value: /enclaves/consensus
            - name: MC_PCCS_URL
              valueFrom:
                configMapKeyRef:
                  name: pccs
                  key: MC_PCCS_URL
                  optional: true
          envFrom:
            - secretRef:
                name: node3-msg-signer-key
            - secretRef:
                name: archive-reader
          ports:
            - name: client
              containerPort: 3223
            - name: peer
              containerPort: 8443
          startupProbe:
            grpc:
              port: 3223
              service: liveness
            periodSeconds: 10
            failureThreshold: 720
            timeoutSeconds: 5
          livenessProbe:
            grpc:
              port: 3223
              service: liveness
            periodSeconds: 30
            failureThreshold: 5
            timeoutSeconds: 5
          readinessProbe:
            grpc:
              port: 3223
            periodSeconds: 10
            failureThreshold: 2
            timeoutSeconds: 5
        - name: ledger-distribution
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
            - name: data
              mountPath: /ledger
              subPath: ledger
            - name: data
              mountPath: /sealed
              subPath: sealed
          args:
            - ledger-distribution
          env:
            - name: MC_LEDGER_PATH
              value: /ledger
            - name: MC_DEST
              value: s3://blocks/node3?region=us-east-1&endpoint=http://object-store:8333
            - name: MC_DISTRIBUTION_ADMIN_LISTEN_URI
              value: insecure-mca://0.0.0.0:8004/
          ports:
            - name: admin-8004
              containerPort: 8004
          envFrom:
            - secretRef:
                name: archive-writer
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: node3-network
              - configMap:
                  name: tokens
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
  name: node1-client
  namespace: mobilecoin
  annotations:
    haproxy.org/server-proto: h2
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - node1.example.com
      secretName: node1-client-tls
  rules:
    - host: node1.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: node1
                port:
                  name: client
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: node1-peer
  namespace: mobilecoin
  annotations:
    haproxy.org/server-proto: h2
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - peer1.example.com
      secretName: node1-peer-tls
  rules:
    - host: peer1.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: node1-peer
                port:
                  name: peer
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: node2-client
  namespace: mobilecoin
  annotations:
    haproxy.org/server-proto: h2
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - node2.example.com
      secretName: node2-client-tls
  rules:
    - host: node2.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: node2
                port:
                  name: client
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: node2-peer
  namespace: mobilecoin
  annotations:
    haproxy.org/server-proto: h2
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - peer2.example.com
      secretName: node2-peer-tls
  rules:
    - host: peer2.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: node2-peer
                port:
                  name: peer
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: node3-client
  namespace: mobilecoin
  annotations:
    haproxy.org/server-proto: h2
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - node3.example.com
      secretName: node3-client-tls
  rules:
    - host: node3.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: node3
                port:
                  name: client
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: node3-peer
  namespace: mobilecoin
  annotations:
    haproxy.org/server-proto: h2
    haproxy.org/ssl-redirect-port: "443"
    haproxy.org/timeout-server: 239s
spec:
  ingressClassName: haproxy
  tls:
    - hosts:
        - peer3.example.com
      secretName: node3-peer-tls
  rules:
    - host: peer3.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: node3-peer
                port:
                  name: peer
