# Credentials, shared files, certificates, proxies and endpoints. Rows named `beyond_go_*` differ from the Go provider on purpose.
#
# Input:     env ("unset" removes a default), files (in the home directory, in addition to those below), encoding of the files,
#            certificate of the mock, settings, old_settings (for DiffConfig).
# Expected:  signer (the access key of the Cloud Control request; `a.b` is role b assumed by a), or part of the error;
#            part of the only warning; strings that the requests and standard error contain (shows) or do not (omits).
#            No row may log the word "canary".
# The PEM files are for this test only. authority.pem signed server.pem, and key.pem belongs to every server certificate.
files:
  .aws/credentials: |
    [default]
    $KEYS default
    [dev]
    $KEYS dev
  token: canary
  process.json: '{"Version": 1, "AccessKeyId": "process", "SecretAccessKey": "canary", "Expiration": "2099-01-01T00:00:00+02:00"}'
  # SHA-1 of "https://start.test" and of "corp"
  .aws/sso/cache/66b884d22f65a5f7d190840f806cdfefb9e5e804.json: '{"accessToken": "cached-token", "expiresAt": "2099-01-01T00:00:00Z"}'
  .aws/sso/cache/ee0bfd2552fbd840c02cc48b6e823320543c450f.json: |
    {"accessToken": "old", "expiresAt": "2020-01-01T00:00:00Z", "refreshToken": "canary", "clientId": "c",
     "clientSecret": "canary", "registrationExpiresAt": "2099-01-01T00:00:00Z"}
  # SHA-256 of "current" and of "expired"
  .aws/login/cache/97b0560280ed60a5a1eaa1bc45492543c8a986ad5a25b468c427eb83c3e88191.json: |
    {"accessToken": {"accessKeyId": "login", "secretAccessKey": "canary", "sessionToken": "canary", "accountId": "1",
     "expiresAt": "2099-01-01T00:00:00Z"}, "clientId": "c", "refreshToken": "canary", "dpopKey": $PRIVATE_KEY}
  .aws/login/cache/fa64ea1e82e1206f828ab2a02917c7e92accb98e3b95881a1b4ad52b914b66e3.json: |
    {"accessToken": {"accessKeyId": "login", "secretAccessKey": "canary", "sessionToken": "canary", "accountId": "1",
     "expiresAt": "2020-01-01T00:00:00Z"}, "clientId": "c", "refreshToken": "canary", "dpopKey": $PRIVATE_KEY}

cases:
  # Order of sources
  k02_web_identity_precedes_default_profile:
    env: {AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    signer: web.ci
  k02_default_profile_variable:
    env: {AWS_DEFAULT_PROFILE: dev}
    signer: dev
  k02_keys_precede_process:
    files:
      .aws/config: "[default]\ncredential_process = cat process.json"
    signer: default
  k02_legacy_key_variables:
    env: {AWS_ACCESS_KEY: env, AWS_SECRET_KEY: canary}
    signer: env
  k02_keys_precede_web_identity:
    env: {AWS_ACCESS_KEY_ID: env, AWS_SECRET_ACCESS_KEY: canary, AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    signer: env
  k02_profile_variable_precedes_web_identity:
    env: {AWS_PROFILE: dev, AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    signer: dev
  k02_web_identity_precedes_default_profile_variable:
    env: {AWS_DEFAULT_PROFILE: dev, AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    signer: web.ci
  k02_configured_profile_precedes_keys:
    env: {AWS_ACCESS_KEY_ID: env, AWS_SECRET_ACCESS_KEY: canary}
    settings: {profile: dev}
    signer: dev
  k02_incomplete_key_variables_are_skipped:
    env: {AWS_ACCESS_KEY_ID: env}
    signer: default
  k02_web_identity_needs_a_role:
    env: {AWS_WEB_IDENTITY_TOKEN_FILE: token}
    error: "AWS_ROLE_ARN is not"
  beyond_go_k02_keys_overrule_profile_variable:
    env: {AWS_PROFILE: dev, AWS_ACCESS_KEY_ID: env, AWS_SECRET_ACCESS_KEY: canary}
    signer: env
    warning: "AWS_PROFILE=dev is overruled"
  k03_misspelled_profile:
    env: {AWS_PROFILE: dve, AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/container"}
    error: "there is no AWS profile `dve` (`AWS_PROFILE`)"
    omits: ["GET /container"]
  k03_misspelled_profile_with_keys:
    env: {AWS_PROFILE: devv, AWS_ACCESS_KEY_ID: env, AWS_SECRET_ACCESS_KEY: canary}
    error: "did you mean `dev`?"
  k03_missing_default_profile_warns:
    env: {AWS_DEFAULT_PROFILE: dve, AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/container"}
    signer: container
    warning: "no AWS profile `dve`"
  k03_partial_keys_do_not_fall_through:
    env: {AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/container"}
    files:
      .aws/credentials: "[default]\naws_secret_access_key = canary"
    error: "needs both"
  k07_absent_file:
    env: {AWS_SHARED_CREDENTIALS_FILE: absent, AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    signer: web.ci
  k07_absent_file_is_named_without_credentials:
    env: {AWS_EC2_METADATA_DISABLED: "true"}
    settings: {sharedCredentialsFile: absent}
    error: "absent (not found)"
  k07_profile_without_credentials:
    env: {AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/container"}
    files:
      .aws/config: "[profile p]\nregion = eu-west-1"
    settings: {profile: p}
    signer: container
  k07_profile_without_credentials_or_machine_role:
    env: {AWS_EC2_METADATA_DISABLED: "true"}
    files:
      .aws/config: "[profile p]"
    settings: {profile: p}
    error: "`p` (`aws-native:profile`) has no credentials in $HOME/.aws/config"
  k07_empty_variables:
    env: {AWS_PROFILE: "", AWS_CONFIG_FILE: "", AWS_CA_BUNDLE: "", AWS_WEB_IDENTITY_TOKEN_FILE: ""}
    signer: default

  # Containers and instances
  container_token_file:
    env: {AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/container", AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: token}
    files:
      .aws/credentials: ""
    signer: container
    shows: ["authorization: canary"]
  container_is_retried:
    env: {AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/flaky"}
    files:
      .aws/credentials: ""
    signer: container
  container_failure_does_not_fall_through:
    env: {AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/absent"}
    files:
      .aws/credentials: ""
    error: "HTTP status 404"
  instance_role:
    files:
      .aws/credentials: ""
    signer: instance
    shows: ["x-aws-ec2-metadata-token: imds-token"]
  instance_falls_back_to_imdsv1:
    env: {AWS_EC2_METADATA_SERVICE_ENDPOINT: "http://$MOCK/v1-only"}
    files:
      .aws/credentials: ""
    signer: instance
    omits: ["imds-token"]
  instance_fallback_can_be_disabled:
    env: {AWS_EC2_METADATA_SERVICE_ENDPOINT: "http://$MOCK/v1-only", AWS_EC2_METADATA_V1_DISABLED: "true"}
    files:
      .aws/credentials: ""
    error: "no AWS credentials found"

  # Shared files
  k08_indented_keys:
    files:
      .aws/credentials: "[default]\n  aws_access_key_id = indented\n  aws_secret_access_key = canary"
    signer: indented
  k08_colon:
    files:
      .aws/config: "[profile other]\nregion: us-east-1"
    signer: default
  k08_quotes_and_comments:
    files:
      .aws/credentials: "[default] # mine\n$KEYS 'quoted' ; rotated"
    signer: quoted
  k08_malformed_line_is_skipped:
    files:
      .aws/config: "[profile other]\ncanary"
    signer: default
    warning: "ignored line 2 of $HOME/.aws/config"
  k08_profile_name_with_a_space:
    files:
      .aws/config: "[profile my team]\n$KEYS spaced"
    settings: {profile: my team}
    signer: spaced
  k08_credentials_file_precedes_config_file:
    files:
      .aws/config: "[default]\n$KEYS config"
    signer: default
  k08_config_section_needs_its_prefix:
    files:
      .aws/config: "[p]\n$KEYS config"
    settings: {profile: p}
    error: "no AWS profile `p`"
  k08_prefixed_default_replaces_default:
    files:
      .aws/config: "[profile default]\n$KEYS prefixed\n[default]\n$KEYS plain"
      .aws/credentials: ""
    signer: prefixed
  u10_indented_keys_and_profile_region:
    env: {AWS_REGION: unset}
    files:
      .aws/config: "[default]\nregion = eu-west-3"
      .aws/credentials: "[default]\n  aws_access_key_id = indented\n  aws_secret_access_key = canary"
    signer: indented
    shows: ["/eu-west-3/cloudcontrolapi/"]
  u10_unreadable_file_is_named:
    env: {AWS_REGION: unset, AWS_CONFIG_FILE: .aws}
    error: "ignored the shared AWS file .aws: Is a directory"
  u10_latin_1:
    files:
      .aws/credentials: "# Jürgen\n[default]\n$KEYS default"
    encoding: latin-1
    signer: default
  beyond_go_u10_utf_8_bom:
    encoding: utf-8-bom
    signer: default
  beyond_go_u10_utf_16le:
    encoding: utf-16le
    signer: default
  beyond_go_u10_utf_16be:
    encoding: utf-16be
    signer: default
  k20_userprofile:
    env: {HOME: unset, USERPROFILE: $HOME}
    settings: {sharedCredentialsFile: '%USERPROFILE%\.aws\credentials'}
    signer: default

  # Roles
  k11_profile_role_uses_sts_settings:
    env: {AWS_ENDPOINT_URL: unset}
    files:
      .aws/config: |
        [profile p]
        role_arn = $ROLE/a
        source_profile = dev
        duration_seconds = 7200
        external_id = canary
        role_session_name = me
    settings: {profile: p, endpoints: {sts: "http://$MOCK/sts", cloudcontrol: "http://$MOCK/cc"}}
    signer: dev.a
    shows: ["DurationSeconds=7200", "ExternalId=canary", "RoleSessionName=me"]
  k11_web_identity_uses_sts_settings:
    env: {AWS_ENDPOINT_URL: unset, AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    settings: {endpoints: {sts: "http://$MOCK/sts", cloudcontrol: "http://$MOCK/cc"}}
    signer: web.ci
  k11_profile_role_uses_fips:
    env: {AWS_USE_FIPS_ENDPOINT: "true"}
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\nsource_profile = dev"
    settings: {profile: p}
    error: "FIPS and custom endpoint"
    omits: ["Action=AssumeRole"]
  profile_roles_precede_configured_role:
    files:
      .aws/config: |
        [profile p]
        role_arn = $ROLE/a
        source_profile = q
        [profile q]
        role_arn = $ROLE/b
        source_profile = dev
    settings: {profile: p, assumeRole: {roleArn: $ROLE/c}}
    signer: dev.b.a.c
  profile_is_its_own_source:
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\nsource_profile = p\n$KEYS own"
    settings: {profile: p}
    signer: own.a
  profile_with_keys_and_role:
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\n$KEYS own"
    settings: {profile: p}
    signer: own.a
  profile_with_only_a_role:
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a"
    settings: {profile: p}
    signer: instance.a
  source_profile_with_keys_ends_the_chain:
    files:
      .aws/config: |
        [profile p]
        role_arn = $ROLE/a
        source_profile = dev
        [profile dev]
        role_arn = $ROLE/b
        source_profile = default
    settings: {profile: p}
    signer: dev.b.a
  source_profile_cycle:
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\nsource_profile = q\n[profile q]\nrole_arn = $ROLE/b\nsource_profile = p"
    settings: {profile: p}
    error: "source_profile without credentials"
  source_profile_is_missing:
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\nsource_profile = q"
    settings: {profile: p}
    error: "no AWS profile `q` (`source_profile`)"
  source_profile_needs_a_role:
    files:
      .aws/config: "[profile p]\nsource_profile = dev"
    settings: {profile: p}
    error: "role_arn is missing"
  credential_source_environment:
    env: {AWS_ACCESS_KEY_ID: env, AWS_SECRET_ACCESS_KEY: canary}
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\ncredential_source = Environment"
    settings: {profile: p}
    signer: env.a
  credential_source_environment_with_profile_variable:
    env: {AWS_PROFILE: p, AWS_ACCESS_KEY_ID: env, AWS_SECRET_ACCESS_KEY: canary}
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\ncredential_source = Environment"
    signer: env.a
  credential_source_container:
    env: {AWS_CONTAINER_CREDENTIALS_FULL_URI: "http://$MOCK/container"}
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\ncredential_source = EcsContainer"
    settings: {profile: p}
    signer: container.a
  profile_web_identity:
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\nweb_identity_token_file = token"
    settings: {profile: p}
    signer: web.a
  invalid_identity_token_is_retried:
    env: {AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/flaky}
    signer: web.flaky
  external_id_is_redacted:
    settings: {assumeRole: {roleArn: $ROLE/invalid, externalId: canary}}
    error: "Value '[secret]'"
  role_fields_are_read_as_in_go:
    settings: {assumeRole: {RoleARN: $ROLE/a, externalID: canary, durationSeconds: 0}}
    signer: default.a
    shows: ["ExternalId=canary", "DurationSeconds=900"]
  beyond_go_role_chain:
    settings: {assumeRoles: [{roleArn: $ROLE/a, externalId: canary}, {roleArn: $ROLE/b, sourceIdentity: me}]}
    signer: default.a.b
    shows: ["SourceIdentity=me"]
  beyond_go_longest_role_chain:
    settings: {assumeRoles: [&a {roleArn: $ROLE/a}, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a]}
    signer: default.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a
  beyond_go_role_settings_conflict:
    settings: {assumeRole: {roleArn: $ROLE/a}, assumeRoles: [{roleArn: $ROLE/b}]}
    error: "conflicts with assumeRole"

  # Processes, SSO and `aws login`
  k13_process_prompts_once_on_standard_error:
    files:
      .aws/config: "[profile p]\ncredential_process = mkdir once && echo code-1234 >&2 && cat process.json"
    settings: {profile: p}
    signer: process
    shows: ["code-1234"]
  k13_process_output_stays_hidden:
    files:
      .aws/config: "[profile p]\ncredential_process = echo canary"
    settings: {profile: p}
    error: "not a JSON object"
  k13_process_behind_a_role_is_named:
    files:
      .aws/config: "[profile p]\nrole_arn = $ROLE/a\nsource_profile = q\n[profile q]\ncredential_process = exit 7"
    settings: {profile: p}
    error: "profile `q` failed: exit status: 7"
  sso_legacy_precedes_process:
    files:
      .aws/config: |
        [profile p]
        sso_account_id = 1
        sso_role_name = r
        sso_region = eu-west-1
        sso_start_url = https://start.test
        credential_process = cat process.json
    settings: {profile: p}
    signer: sso
    shows: ["cached-token"]
  sso_session_is_refreshed:
    files:
      .aws/config: |
        [profile p]
        sso_account_id = 1
        sso_role_name = r
        sso_session = corp
        [sso-session corp]
        sso_region = eu-west-1
        sso_start_url = https://start.test
    settings: {profile: p}
    signer: sso
    shows: ["refreshed-token"]
  sso_without_a_token:
    files:
      .aws/config: |
        [profile p]
        sso_account_id = 1
        sso_role_name = r
        sso_region = eu-west-1
        sso_start_url = https://start.test/other
    settings: {profile: p}
    error: "aws sso login --profile p"
  login_session:
    files:
      .aws/config: "[profile p]\nlogin_session = current"
    settings: {profile: p}
    signer: login
  login_session_is_refreshed:
    files:
      .aws/config: "[profile p]\nlogin_session = expired"
    settings: {profile: p}
    signer: refreshed
    shows: ["dpop: "]
  login_without_a_token:
    files:
      .aws/config: "[profile p]\nlogin_session = absent"
    settings: {profile: p}
    error: "aws login --profile p"

  # Certificates
  k04_bundle_variable:
    env: {AWS_ENDPOINT_URL: "https://$MOCK", AWS_CA_BUNDLE: $FIXTURES/authority.pem}
    signer: default
  k04_bundle_applies_to_credential_sources:
    env: {AWS_ENDPOINT_URL: "https://$MOCK", AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    files:
      .aws/config: "[default]\nca_bundle = $FIXTURES/authority.pem"
    signer: web.ci
  k04_profile_bundle_with_configured_keys:
    env: {AWS_ENDPOINT_URL: "https://$MOCK"}
    files:
      .aws/config: "[profile p]\nca_bundle = $FIXTURES/authority.pem"
    settings: {profile: p, accessKey: static, secretKey: canary}
    signer: static
  k04_system_roots:
    env: {AWS_ENDPOINT_URL: "https://$MOCK", SSL_CERT_FILE: $FIXTURES/authority.pem}
    signer: default
  k04_unknown_authority:
    env: {AWS_ENDPOINT_URL: "https://$MOCK"}
    error: "set AWS_CA_BUNDLE"
  k04_self_signed:
    env: {AWS_ENDPOINT_URL: "https://$MOCK", AWS_CA_BUNDLE: $FIXTURES/self-signed.pem}
    certificate: self-signed
    signer: default
  k04_self_signed_outside_the_bundle:
    env: {AWS_ENDPOINT_URL: "https://$MOCK", AWS_CA_BUNDLE: $FIXTURES/authority.pem}
    certificate: self-signed
    error: "invalid peer certificate"
  k04_expired:
    env: {AWS_ENDPOINT_URL: "https://$MOCK", AWS_CA_BUNDLE: $FIXTURES/expired.pem}
    certificate: expired
    error: "certificate expired"
  k04_wrong_name:
    env: {AWS_ENDPOINT_URL: "https://other.test", AWS_CA_BUNDLE: $FIXTURES/authority.pem}
    error: "not valid for name"
  k04_absent_bundle:
    env: {AWS_CA_BUNDLE: absent}
    error: "failed to load the CA bundle absent"
  k04_bundle_without_certificates:
    env: {AWS_CA_BUNDLE: token}
    error: "no PEM certificate"
  beyond_go_insecure:
    env: {AWS_ENDPOINT_URL: "https://$MOCK", AWS_WEB_IDENTITY_TOKEN_FILE: token, AWS_ROLE_ARN: $ROLE/ci}
    settings: {insecure: true}
    certificate: expired
    signer: web.ci

  # Proxies
  k14_loopback_is_direct:
    env: {ALL_PROXY: "http://$MOCK"}
    signer: default
    omits: ["POST http://"]
  k14_forward_proxy:
    env: {AWS_ENDPOINT_URL: "http://aws.test", HTTP_PROXY: "u:p@ss@$MOCK"}
    signer: default
    shows: ["POST http://aws.test/", "Basic dTpwQHNz"]
  k14_proxy_over_tls:
    env: {AWS_ENDPOINT_URL: "http://aws.test", HTTP_PROXY: "https://$MOCK", AWS_CA_BUNDLE: $FIXTURES/authority.pem}
    signer: default
    shows: ["POST http://aws.test/"]
  k14_tunnel:
    env: {AWS_ENDPOINT_URL: "https://aws.test", HTTPS_PROXY: "http://u:p%40ss@$MOCK", AWS_CA_BUNDLE: $FIXTURES/authority.pem}
    signer: default
    shows: ["CONNECT aws.test:443", "Basic dTpwQHNz"]
  k14_socks:
    env: {AWS_ENDPOINT_URL: "https://aws.test", HTTPS_PROXY: "socks5://$MOCK", AWS_CA_BUNDLE: $FIXTURES/authority.pem}
    signer: default
    shows: ["SOCKS"]

  # Endpoints
  k15_fips:
    env: {AWS_USE_FIPS_ENDPOINT: "true"}
    settings: {endpoints: {sts: "http://$MOCK/sts", cloudcontrol: "http://$MOCK/cc"}}
    signer: default
    shows: ["POST /sts", "POST /cc"]
  k15_dual_stack:
    files:
      .aws/config: "[default]\nuse_dualstack_endpoint = true"
    settings: {endpoints: {sts: "http://$MOCK/sts", cloudcontrol: "http://$MOCK/cc"}}
    signer: default
    shows: ["POST /sts", "POST /cc"]
  endpoints_from_the_profile:
    env: {AWS_ENDPOINT_URL: unset}
    files:
      .aws/config: |
        [default]
        endpoint_url = http://$MOCK/base
        services = s
        [services s]
        sts =
          endpoint_url = http://$MOCK/section
    signer: default
    shows: ["POST /section", "POST /base"]
  endpoint_variables_precede_the_profile:
    env: {AWS_ENDPOINT_URL_CLOUDCONTROL: "http://$MOCK/cc"}
    files:
      .aws/config: |
        [default]
        endpoint_url = http://$MOCK/base
        services = s
        [services s]
        sts =
          endpoint_url = http://$MOCK/section
    signer: default
    shows: ["POST / ", "POST /cc"]
  endpoints_of_unused_services_are_ignored:
    settings: {endpoints: {sns: no URL}}
    signer: default

  # Regions and other settings
  k12_whitespace_is_no_change:
    settings: {region: us-east-1}
    old_settings: {region: "us-east-1\n"}
    signer: default
    shows: ["DIFF_NONE"]
  k12_region_added:
    settings: {region: eu-west-1}
    old_settings: {}
    signer: default
    warning: "changes from us-east-1 to eu-west-1"
  k12_region_removed:
    old_settings: {region: eu-west-1}
    signer: default
    warning: "changes from eu-west-1 to us-east-1"
  k12_same_region_added:
    settings: {region: us-east-1}
    old_settings: {}
    signer: default
  k12_profile_changes_the_region:
    env: {AWS_REGION: unset}
    files:
      .aws/config: "[default]\nregion = us-east-1\n[profile dev]\nregion = eu-west-1"
    settings: {profile: dev}
    old_settings: {}
    signer: dev
    warning: "changes from us-east-1 to eu-west-1"
  u16_configured_region:
    settings: {region: us-east1, endpoints: {sts: "http://$MOCK/sts", cloudcontrol: "http://$MOCK/cc"}}
    signer: default
    warning: "did you mean us-east-1?"
  u16_region_variable:
    env: {AWS_REGION: US-EAST-1}
    signer: default
    warning: "did you mean us-east-1?"
  u16_profile_region:
    env: {AWS_REGION: unset}
    files:
      .aws/config: "[default]\nregion = us-east-1a"
    signer: default
    warning: "did you mean us-east-1?"
  u16_unusable_region:
    settings: {region: us_east_1}
    warning: "did you mean us-east-1?"
    error: "did you mean us-east-1?"
  u16_unknown_region_works:
    settings: {region: xx-north-9}
    signer: default
  beyond_go_u09_dashed_account:
    settings: {forbiddenAccountIds: [1111-2222-3333]}
    error: "forbidden account ID (111122223333)"
  beyond_go_u09_invalid_account:
    settings: {forbiddenAccountIds: ["123456789012,111122223333"]}
    error: "is not an account ID"
  beyond_go_u09_misspelled_account_list:
    settings: {forbiddenAccountId: ["111122223333"]}
    error: "unknown configuration key"
  unknown_key_warns:
    settings: {s3ForcePathStyle: true}
    signer: default
    warning: "unknown configuration key"
  unrecognized_boolean_is_false:
    settings: {skipCredentialsValidation: maybe}
    signer: default
    warning: "counts as false"
    shows: ["GetCallerIdentity"]
