encryptionsalt: v1:CGZekXsk09Fq4JzV1yFsuQ==:v1:hbc61mc1QlzTFF+l:iJgSAAatrG8J6PovRNVRwOI6JfsBlQ==
config:
  aws-native:maxRetryRateTokens: rust-provider-only
