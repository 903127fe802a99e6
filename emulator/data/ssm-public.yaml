# Public parameters: names under /aws/service that every account can read. `*` matches one path segment.
# Names from the user guides of EC2 (find an AMI), ECS (retrieve ECS-optimized AMI metadata), EKS (retrieve recommended
# AMI IDs), Bottlerocket, Ubuntu, Debian and Systems Manager (calling public parameters).
#
# Parameters whose value is an AMI ID.
images:
  - /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-6.1-arm64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-6.1-x86_64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-6.12-arm64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-6.12-x86_64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-arm64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-minimal-kernel-6.1-arm64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-minimal-kernel-6.1-x86_64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-minimal-kernel-6.12-arm64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-minimal-kernel-6.12-x86_64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-minimal-kernel-default-arm64
  - /aws/service/ami-amazon-linux-latest/al2023-ami-minimal-kernel-default-x86_64
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-hvm-arm64-gp2
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-hvm-x86_64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-hvm-x86_64-gp2
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-kernel-5.10-hvm-arm64-gp2
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-kernel-5.10-hvm-x86_64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-kernel-5.10-hvm-x86_64-gp2
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-minimal-hvm-arm64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn2-ami-minimal-hvm-x86_64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn-ami-hvm-x86_64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn-ami-hvm-x86_64-gp2
  - /aws/service/ami-amazon-linux-latest/amzn-ami-hvm-x86_64-s3
  - /aws/service/ami-amazon-linux-latest/amzn-ami-minimal-hvm-x86_64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn-ami-minimal-hvm-x86_64-s3
  - /aws/service/ami-amazon-linux-latest/amzn-ami-minimal-pv-x86_64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn-ami-minimal-pv-x86_64-s3
  - /aws/service/ami-amazon-linux-latest/amzn-ami-pv-x86_64-ebs
  - /aws/service/ami-amazon-linux-latest/amzn-ami-pv-x86_64-s3
  - /aws/service/ami-windows-latest/Windows_Server-2016-English-Full-Base
  - /aws/service/ami-windows-latest/Windows_Server-2019-English-Full-Base
  - /aws/service/ami-windows-latest/Windows_Server-2022-English-Full-Base
  - /aws/service/bottlerocket/*/*/latest/image_id
  - /aws/service/canonical/ubuntu/eks-pro/*/*/stable/current/*/hvm/*/ami-id
  - /aws/service/canonical/ubuntu/server/*/stable/current/amd64/hvm/*/ami-id
  - /aws/service/canonical/ubuntu/server/*/stable/current/arm64/hvm/*/ami-id
  - /aws/service/debian/release/*/latest/*
# Paths under which `recommended` is a JSON document with an AMI ID, and `recommended/image_id` is that ID.
# Those of EKS also have `recommended/release_version`.
recommended:
  - /aws/service/ecs/optimized-ami/amazon-linux-2
  - /aws/service/ecs/optimized-ami/amazon-linux-2/arm64
  - /aws/service/ecs/optimized-ami/amazon-linux-2/gpu
  - /aws/service/ecs/optimized-ami/amazon-linux-2/inf
  - /aws/service/ecs/optimized-ami/amazon-linux-2/kernel-5.10
  - /aws/service/ecs/optimized-ami/amazon-linux-2/kernel-5.10/arm64
  - /aws/service/ecs/optimized-ami/amazon-linux-2023
  - /aws/service/ecs/optimized-ami/amazon-linux-2023/arm64
  - /aws/service/ecs/optimized-ami/amazon-linux-2023/gpu
  - /aws/service/ecs/optimized-ami/amazon-linux-2023/neuron
  - /aws/service/eks/optimized-ami/*/amazon-linux-2
  - /aws/service/eks/optimized-ami/*/amazon-linux-2023/arm64/standard
  - /aws/service/eks/optimized-ami/*/amazon-linux-2023/x86_64/standard
