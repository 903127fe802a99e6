encryptionsalt: v1:38hF1Hm4pTA=:v1:AfdB41kG96uOLVcn:IuhS71fzGWC3CGn05aLsRBJBfkncFA==
config:
  program:webTaskDefinitionApiToken:
    secure: v1:muwUhhqxgaBLZIYp:cqvvTglBmLZyHdh2u/xUji4w/Ze9LgA3Qdw=
  program:webTaskDefinitionDbPassword:
    secure: v1:CJa42Nb6Bf2aMBxT:KPmMRB41XsgcPNdTe0MGOha4wHrNnVY12ldHp88=
