namespace: APIPortal
types:
  Product:
    reason: "The schema of AWS::APIPortal::Portal requires this format of a reference."
    values:
      /properties/ProductArn: "arn:{partition}:apiportal:{region}:{account}:products/{ProductId}"
