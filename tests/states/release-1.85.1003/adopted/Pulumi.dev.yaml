encryptionsalt: v1:txu6181lQ+o=:v1:OjAFg5R8kLlE76eZ:HPaEAGq4fULFPGWrxadpA8Bk/R3Jow==
config:
  shop:webApiToken:
    secure: v1:BdLxgp+QFKvKTM3H:ZPgVJxJelF2ExV032Ect9D0M9QkaudHdOQY=
  shop:webDbPassword:
    secure: v1:ju8uWt9eud59kSp6:agKQpyxNmT0YoAF2ALYBPEdap44KdAF4dthVQHA=
