# Three servers in the namespace default, for kubectl apply -f. Rendered from the chart beside it by render.sh: change that.
---
# Whoever reaches the quorum and election ports can make a server vote, lead or follow: only servers do.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: matriarch
  namespace: default
  labels:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: matriarch
      app.kubernetes.io/instance: matriarch
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: client}, {port: admin}]
    - ports: [{port: quorum}, {port: election}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: matriarch
              app.kubernetes.io/instance: matriarch

---
# Drains of nodes take one server at a time. (minAvailable would block every drain where there is one server.)
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: matriarch
  namespace: default
  labels:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: matriarch
      app.kubernetes.io/instance: matriarch
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: matriarch
  namespace: default
  labels:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
data:
  zoo.cfg: |
    dataDir=/data
    tickTime=2000
    initLimit=10
    syncLimit=5
    4lw.commands.whitelist=srvr,ruok,mntr,conf,isro,jrnl
    # Run even a single server as an ensemble, so that others can join it.
    standaloneEnabled=false
    # A pod's own DNS name might not resolve until after it starts.
    quorumListenOnAllIPs=true
    server.1=matriarch-0.matriarch-servers.default.svc:2888:3888;2181
    server.2=matriarch-1.matriarch-servers.default.svc:2888:3888;2181
    server.3=matriarch-2.matriarch-servers.default.svc:2888:3888;2181
    autopurge.purgeInterval=24

---
# For clients: the servers that serve.
apiVersion: v1
kind: Service
metadata:
  name: matriarch
  namespace: default
  labels:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
spec:
  selector:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
  ports:
    - {name: client, port: 2181, targetPort: client}
---
# For servers, which must find each other before any of them is ready: none is, until a majority has met.
apiVersion: v1
kind: Service
metadata:
  name: matriarch-servers
  namespace: default
  labels:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
  ports:
    - {name: client, port: 2181, targetPort: client}
    - {name: quorum, port: 2888, targetPort: quorum}
    - {name: election, port: 3888, targetPort: election}

---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: matriarch
  namespace: default
  labels:
    app.kubernetes.io/name: matriarch
    app.kubernetes.io/instance: matriarch
spec:
  serviceName: matriarch-servers
  replicas: 3
  # All start at once: the first alone has no majority and never gets ready, and the second would wait for it.
  podManagementPolicy: Parallel
  # A change restarts one after the other, the next only when the last one is ready.
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels:
      app.kubernetes.io/name: matriarch
      app.kubernetes.io/instance: matriarch
  template:
    metadata:
      labels:
        app.kubernetes.io/name: matriarch
        app.kubernetes.io/instance: matriarch
      annotations:
        # A changed zoo.cfg restarts the servers.
        matriarch/config: "1029adbc3d6dc242"
        # For a Prometheus that finds pods by these.
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      automountServiceAccountToken: false
      # On SIGTERM a leader hands over, which takes 2 s at most, and then closes its files.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: matriarch
                  app.kubernetes.io/instance: matriarch
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: matriarch
                    app.kubernetes.io/instance: matriarch
      initContainers:
        # A server that is added waits until it cannot outvote those that have the data.
        - name: may-join
          image: matriarch:0.1.0
          command: [may-join, "3"]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 1Gi
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts: &volumes
            - {name: config, mountPath: /conf}
            - {name: data, mountPath: /data}
            # The server's sockets need a native library, which is unpacked there.
            - {name: tmp, mountPath: /tmp}
      containers:
        - name: server
          image: matriarch:0.1.0
          env:
            # The number in the pod's name plus 1.
            - {name: ZOO_MY_ID, value: ordinal}
            - {name: ZK_SERVER_HEAP, value: "512"}
          ports:
            - {name: client, containerPort: 2181}
            - {name: quorum, containerPort: 2888}
            - {name: election, containerPort: 3888}
            - {name: admin, containerPort: 8080}
          # Ready is who serves, which takes a majority. An update that went on without would stop them all.
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            periodSeconds: 5
          # Alive is also who starts or has no majority: to restart such a server cannot help.
          livenessProbe:
            httpGet: {path: /livez, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 10
            failureThreshold: 6
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 1Gi
          securityContext: *confined
          volumeMounts: *volumes
      volumes:
        - name: config
          configMap: {name: matriarch}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 8Gi
