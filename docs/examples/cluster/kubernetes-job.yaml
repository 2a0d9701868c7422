# Runs a campaign as an indexed Job until its first failure. Needs a ReadWriteMany claim named swarmsim-results.
apiVersion: batch/v1
kind: Job
metadata:
  name: swarmsim
spec:
  completionMode: Indexed
  completions: 8  # the same number as in --shard
  parallelism: 8
  podFailurePolicy:
    rules:
      # An evicted pod is replaced, and resumes its shard.
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      # A retry would repeat a verdict.
      - action: FailJob
        onExitCodes: {operator: In, values: [1, 2, 3, 4, 5, 6]}
  template:
    spec:
      restartPolicy: Never
      securityContext: {fsGroup: 1000}
      containers:
        - name: shard
          image: swarmsim:0.7.0  # push it to your registry, and use that name
          args:
            - fuzz
            - --seeds=0..9999999
            - --shard=$(JOB_COMPLETION_INDEX)/8
            - --shared=/data/night
            - --resume
            - --failures=1
          resources:
            limits: {cpu: "4", memory: 2Gi}
          volumeMounts: [{name: results, mountPath: /data}]
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: swarmsim-results}
