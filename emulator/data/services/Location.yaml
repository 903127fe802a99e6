namespace: Location
arn: geo
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  APIKey: "arn:{partition}:geo:{region}:{account}:api-key/{KeyName}"
  GeofenceCollection: "arn:{partition}:geo:{region}:{account}:geofence-collection/{CollectionName}"
  Map: "arn:{partition}:geo:{region}:{account}:map/{MapName}"
  PlaceIndex: "arn:{partition}:geo:{region}:{account}:place-index/{IndexName}"
  RouteCalculator: "arn:{partition}:geo:{region}:{account}:route-calculator/{CalculatorName}"
  Tracker: "arn:{partition}:geo:{region}:{account}:tracker/{TrackerName}"
