encryptionsalt: v1:wpyvweMuvkY=:v1:AbpOoSsmm9kevgr0:ps/g0Kmkr/3K/s6GobbzsYfFygm1CQ==
config:
  aws-native:region: eu-west-1
