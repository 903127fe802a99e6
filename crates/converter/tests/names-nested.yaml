Parameters:
  Token: {Type: String, Default: inner-Token}
  Options: {Type: String, Default: inner-Options}
  Source: {Type: String, Default: inner-Source}
  Range: {Type: String, Default: inner-Range}
  Urn: {Type: String, Default: inner-Urn}
  Id: {Type: String, Default: inner-Id}
  Name: {Type: String, Default: inner-Name}
  Args: {Type: String, Default: inner-Args}
  Opts: {Type: String, Default: inner-Opts}
  Self: {Type: String, Default: inner-Self}
  Parent: {Type: String, Default: inner-Parent}
  Type: {Type: String, Default: inner-Type}
  Config: {Type: String, Default: inner-Config}
  Output: {Type: String, Default: inner-Output}
  Resource: {Type: String, Default: inner-Resource}
  Component: {Type: String, Default: inner-Component}
  Provider: {Type: String, Default: inner-Provider}
  Version: {Type: String, Default: inner-Version}
  Class: {Type: String, Default: inner-Class}
  Def: {Type: String, Default: inner-Def}
  Lambda: {Type: String, Default: inner-Lambda}
  Import: {Type: String, Default: inner-Import}
  From: {Type: String, Default: inner-From}
  Default: {Type: String, Default: inner-Default}
  Function: {Type: String, Default: inner-Function}
  Var: {Type: String, Default: inner-Var}
  New: {Type: String, Default: inner-New}
  Delete: {Type: String, Default: inner-Delete}
  Return: {Type: String, Default: inner-Return}
  Pass: {Type: String, Default: inner-Pass}
  'None': {Type: String, Default: inner-None}
  Super: {Type: String, Default: inner-Super}
  This: {Type: String, Default: inner-This}
  Arguments: {Type: String, Default: inner-Arguments}
  Await: {Type: String, Default: inner-Await}
  Async: {Type: String, Default: inner-Async}
  Static: {Type: String, Default: inner-Static}
  Print: {Type: String, Default: inner-Print}
  List: {Type: String, Default: inner-List}
  Dict: {Type: String, Default: inner-Dict}
  Map: {Type: String, Default: inner-Map}
  String: {Type: String, Default: inner-String}
  Number: {Type: String, Default: inner-Number}
  Object: {Type: String, Default: inner-Object}
  Error: {Type: String, Default: inner-Error}
  Func: {Type: String, Default: inner-Func}
  Package: {Type: String, Default: inner-Package}
  Interface: {Type: String, Default: inner-Interface}
  Export: {Type: String, Default: inner-Export}
  Global: {Type: String, Default: inner-Global}
  Yield: {Type: String, Default: inner-Yield}
  Enum: {Type: String, Default: inner-Enum}
  Const: {Type: String, Default: inner-Const}
  Let: {Type: String, Default: inner-Let}
  With: {Type: String, Default: inner-With}
  Constructor: {Type: String, Default: inner-Constructor}
  Json: {Type: String, Default: inner-Json}
  Key: {Type: String, Default: inner-Key}
  Value: {Type: String, Default: inner-Value}
Resources:
  All:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Join
        - ' '
        - - !Ref Token
          - !Ref Options
          - !Ref Source
          - !Ref Range
          - !Ref Urn
          - !Ref Id
          - !Ref Name
          - !Ref Args
          - !Ref Opts
          - !Ref Self
          - !Ref Parent
          - !Ref Type
          - !Ref Config
          - !Ref Output
          - !Ref Resource
          - !Ref Component
          - !Ref Provider
          - !Ref Version
          - !Ref Class
          - !Ref Def
          - !Ref Lambda
          - !Ref Import
          - !Ref From
          - !Ref Default
          - !Ref Function
          - !Ref Var
          - !Ref New
          - !Ref Delete
          - !Ref Return
          - !Ref Pass
          - !Ref None
          - !Ref Super
          - !Ref This
          - !Ref Arguments
          - !Ref Await
          - !Ref Async
          - !Ref Static
          - !Ref Print
          - !Ref List
          - !Ref Dict
          - !Ref Map
          - !Ref String
          - !Ref Number
          - !Ref Object
          - !Ref Error
          - !Ref Func
          - !Ref Package
          - !Ref Interface
          - !Ref Export
          - !Ref Global
          - !Ref Yield
          - !Ref Enum
          - !Ref Const
          - !Ref Let
          - !Ref With
          - !Ref Constructor
          - !Ref Json
          - !Ref Key
          - !Ref Value
Outputs:
  Token: {Value: !Ref Token}
  Options: {Value: !Ref Options}
  Source: {Value: !Ref Source}
  Range: {Value: !Ref Range}
  Urn: {Value: !Ref Urn}
  Id: {Value: !Ref Id}
  Name: {Value: !Ref Name}
  Args: {Value: !Ref Args}
  Opts: {Value: !Ref Opts}
  Self: {Value: !Ref Self}
  Parent: {Value: !Ref Parent}
  Type: {Value: !Ref Type}
  Config: {Value: !Ref Config}
  Output: {Value: !Ref Output}
  Resource: {Value: !Ref Resource}
  Component: {Value: !Ref Component}
  Provider: {Value: !Ref Provider}
  Version: {Value: !Ref Version}
  Class: {Value: !Ref Class}
  Def: {Value: !Ref Def}
  Lambda: {Value: !Ref Lambda}
  Import: {Value: !Ref Import}
  From: {Value: !Ref From}
  Default: {Value: !Ref Default}
  Function: {Value: !Ref Function}
  Var: {Value: !Ref Var}
  New: {Value: !Ref New}
  Delete: {Value: !Ref Delete}
  Return: {Value: !Ref Return}
  Pass: {Value: !Ref Pass}
  None: {Value: !Ref None}
  Super: {Value: !Ref Super}
  This: {Value: !Ref This}
  Arguments: {Value: !Ref Arguments}
  Await: {Value: !Ref Await}
  Async: {Value: !Ref Async}
  Static: {Value: !Ref Static}
  Print: {Value: !Ref Print}
  List: {Value: !Ref List}
  Dict: {Value: !Ref Dict}
  Map: {Value: !Ref Map}
  String: {Value: !Ref String}
  Number: {Value: !Ref Number}
  Object: {Value: !Ref Object}
  Error: {Value: !Ref Error}
  Func: {Value: !Ref Func}
  Package: {Value: !Ref Package}
  Interface: {Value: !Ref Interface}
  Export: {Value: !Ref Export}
  Global: {Value: !Ref Global}
  Yield: {Value: !Ref Yield}
  Enum: {Value: !Ref Enum}
  Const: {Value: !Ref Const}
  Let: {Value: !Ref Let}
  With: {Value: !Ref With}
  Constructor: {Value: !Ref Constructor}
  Json: {Value: !Ref Json}
  Key: {Value: !Ref Key}
  Value: {Value: !Ref Value}
