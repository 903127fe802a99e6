namespace: CodeGuruProfiler
arn: codeguru-profiler
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ProfilingGroup: "arn:{partition}:codeguru-profiler:{region}:{account}:profilingGroup/{ProfilingGroupName}"
