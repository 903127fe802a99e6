namespace: AmplifyUIBuilder
arn: amplifyuibuilder
reason: "The service segment of ARNs comes from the service authorization reference."
