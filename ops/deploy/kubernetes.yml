# Three processes of one hub. ops/guide/deploy.md makes the two secrets. PostgreSQL and bitcoind are yours to provide.
apiVersion: v1
kind: ConfigMap
metadata:
  name: hub
data:
  node.conf: |
    hub {
      # Change these.
      network = regtest
      alias = "hub"
      announce-addresses = []
      chain {
        rpc-url = "http://bitcoind:8332"
        user = "hub"
        zmq-block = "tcp://bitcoind:28332"
        zmq-tx = "tcp://bitcoind:28333"
      }
      journal {
        kind = postgres
        url = "jdbc:postgresql://postgres:5432/hub?sslmode=verify-full&sslrootcert=/etc/hub/keys/postgres-ca.crt"
        user = "hub"
      }

      # For the API's certificate: the service hub-api, and this pod in the service hub, from any namespace.
      rpc.names = [
        "hub-api"
        "hub-api."${POD_NAMESPACE}".svc"
        "hub-api."${POD_NAMESPACE}".svc.cluster.local"
        ${POD_NAME}".hub"
        ${POD_NAME}".hub."${POD_NAMESPACE}
        ${POD_NAME}".hub."${POD_NAMESPACE}".svc"
        ${POD_NAME}".hub."${POD_NAMESPACE}".svc.cluster.local"
      ]

      data-folder = "/var/lib/hub"
      seed.passphrase-file = "/etc/hub/passwords/seed-passphrase"
      listen.host = "0.0.0.0"
      rpc.host = "0.0.0.0"
      rest.host = "0.0.0.0"
      health { enabled = true, host = "0.0.0.0" }
      cluster {
        enabled = true
        host = ${POD_IP}
        port = 25520
        tls {
          certificate = "/etc/hub/keys/"${POD_NAME}".crt"
          key = "/etc/hub/keys/"${POD_NAME}".key"
          authority = "/etc/hub/keys/authority.crt"
        }
      }
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hub
spec:
  replicas: 3
  serviceName: hub
  # The processes find each other in the database, in any order. One that cannot start must not keep the others down.
  podManagementPolicy: Parallel
  # Time for channels to move to a new pod, before a rolling update stops the next one.
  minReadySeconds: 60
  selector:
    matchLabels:
      app.kubernetes.io/name: hub
  template:
    metadata:
      labels:
        app.kubernetes.io/name: hub
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: hub
      containers:
        - name: hub
          # Built from the Dockerfile beside this file, and pushed to your registry.
          image: registry.example.org/hub:0.1.0
          args: [start, --config, /etc/hub/settings/node.conf]
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - name: HUB_JOURNAL_PASSWORD
              valueFrom:
                secretKeyRef: {name: hub-passwords, key: journal}
            - name: HUB_CHAIN_PASSWORD
              valueFrom:
                secretKeyRef: {name: hub-passwords, key: chain}
          ports:
            - {name: lightning, containerPort: 9735}
            - {name: grpc, containerPort: 10009}
            - {name: rest, containerPort: 8080}
            - {name: health, containerPort: 9737}
            - {name: cluster, containerPort: 25520}
          startupProbe:
            httpGet: {path: /livez, port: health}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: health}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: health}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # No CPU limit: a throttled process is taken for dead. The image sets a heap of 2 GB.
          resources:
            requests: {cpu: "2", memory: 3Gi}
            limits: {memory: 3Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /var/lib/hub}
            - {name: keys, mountPath: /var/lib/hub/seed.txt, subPath: seed.txt, readOnly: true}
            - {name: keys, mountPath: /etc/hub/keys, readOnly: true}
            - {name: passwords, mountPath: /etc/hub/passwords, readOnly: true}
            - {name: settings, mountPath: /etc/hub/settings, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: keys
          # 0440
          secret: {secretName: hub-keys, defaultMode: 288}
        - name: passwords
          secret: {secretName: hub-passwords, defaultMode: 288}
        - name: settings
          configMap: {name: hub}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
  # Its file "epoch" is how a process detects an old database, so the folder must outlive the pod.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hub
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: hub
---
# Each pod by name, such as hub-0.hub:8080, as Prometheus wants them.
apiVersion: v1
kind: Service
metadata:
  name: hub
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: hub
  ports:
    - {name: rest, port: 8080, targetPort: rest}
---
apiVersion: v1
kind: Service
metadata:
  name: hub-lightning
spec:
  type: LoadBalancer
  # Keeps the peers' addresses, by which the hub limits handshakes.
  externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: hub
  ports:
    - {name: lightning, port: 9735, targetPort: lightning}
---
apiVersion: v1
kind: Service
metadata:
  name: hub-api
spec:
  selector:
    app.kubernetes.io/name: hub
  ports:
    - {name: grpc, port: 10009, targetPort: grpc}
    - {name: rest, port: 8080, targetPort: rest}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: hub
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: hub
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9735}, {port: 9737}]
    # The API, for this namespace. Add that of your Prometheus.
    - from: [{podSelector: {}}]
      ports: [{port: 10009}, {port: 8080}]
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: hub
      ports: [{port: 25520}]
