# Your service with a witness sidecar. If the leader's container is killed, even by the OOM killer, the next instance leads immediately.
# Replace the first container with your own, and keep the volume and the environment variable.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: billing
spec:
  replicas: 2
  selector:
    matchLabels: {app: billing}
  template:
    metadata:
      labels: {app: billing}
    spec:
      containers:
        - name: billing
          image: billing
          env:
            - {name: MATRIARCH_WITNESS, value: /witness/socket}
          volumeMounts:
            - {name: witness, mountPath: /witness}
        - name: witness
          image: matriarch
          command: [/opt/matriarch/bin/matriarch, witness, --socket, /witness/socket]
          env:
            - {name: JVMFLAGS, value: -Xmx24m}
          resources:
            requests: {cpu: 10m, memory: 64Mi}
            limits: {memory: 96Mi}
          securityContext: {runAsUser: 1000, runAsNonRoot: true, allowPrivilegeEscalation: false}
          volumeMounts:
            - {name: witness, mountPath: /witness}
      securityContext: {fsGroup: 1000}
      volumes:
        - name: witness
          emptyDir: {medium: Memory}
