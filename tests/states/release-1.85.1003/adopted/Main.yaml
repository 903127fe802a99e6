config:
  # The import with `--config-stack` sets this to the value that AWS has as the input `containerDefinitions[0].environment[0].value` of `Web` (DB_PASSWORD).
  webDbPassword:
    type: string
    secret: true
  # The import with `--config-stack` sets this to the value that AWS has as the input `containerDefinitions[0].environment[1].value` of `Web` (API_TOKEN).
  webApiToken:
    type: string
    secret: true

resources:
  # containerDefinitions[0].environment[0].value: AWS's value; the template has a secret.
  # containerDefinitions[0].environment[1].value: AWS's value; the template has a secret.
  Web:
    type: aws-native:ecs:TaskDefinition
    properties:
      family: web
      containerDefinitions:
        - name: app
          image: app
          environment:
            - name: DB_PASSWORD
              value: ${webDbPassword}
            - name: API_TOKEN
              value: ${webApiToken}
