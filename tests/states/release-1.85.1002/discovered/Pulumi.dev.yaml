encryptionsalt: v1:NIJu/SBr+jo=:v1:FVBs29hyuDrwmS5D:MlF1NLS4cDV2xn6ssnVdQwkUUS/pog==
config:
  program:dbPasswordParameterValue:
    secure: v1:qgigBIxHyr+pkNbH:9DIK4510eX5VEruUbJcyc/CvQYS23RXj3khLEM0=
