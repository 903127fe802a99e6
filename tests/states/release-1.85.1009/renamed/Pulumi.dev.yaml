encryptionsalt: v1:xWJh+hKwhDg=:v1:ol5N/D9B31iWVQJn:ZA72MZAjwybur3gaadxljTz+laO3iA==
config:
  aws-native:region: eu-west-1
