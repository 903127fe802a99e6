config:
  # Set this to the value that AWS has as the input `containerDefinitions[0].environment[0].value` of `Web`.
  webValue:
    type: string
    secret: true
  # Set this to the value that AWS has as the input `containerDefinitions[0].environment[1].value` of `Web`.
  webValue2:
    type: string
    secret: true

resources:
  # containerDefinitions[0].environment[0].value: AWS's value; the template has "unset".
  # containerDefinitions[0].environment[1].value: AWS's value; the template has "unset".
  Web:
    type: aws-native:ecs:TaskDefinition
    properties:
      family: web
      containerDefinitions:
        - name: app
          image: nginx
          environment:
            - name: SERVICE_NAME
              value: ${webValue}
            - name: MAX_HEAP
              value: ${webValue2}
