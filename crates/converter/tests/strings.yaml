Description: >-
  Strings that must reach the provider unchanged in every language. `make check-converter STEPS=strings` compares each Value.
  Each text occurs alone, in Fn::Sub with a parameter, and in Fn::Sub with a resource.

Parameters:
  Word:
    Description: "A description with \"quotes\", `backticks`, ${braces}, */ and a backslash \\"
    Type: String
    Default: "a ${default} with \"quotes\" and a \\"

Resources:
  Target:
    Type: AWS::SSM::Parameter
    Properties: { Type: String, Value: target }
  Dollars:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "${braced} $plain $$ $${twice} $"
  DollarsWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} ${!braced} $plain $$ $${!twice} $"
  DollarsWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} ${!braced} $plain $$ $${!twice} $"
  Quotes:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "\"double\" 'single' \"\"\" ''' \""
  QuotesWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} \"double\" 'single' \"\"\" ''' \""
  QuotesWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} \"double\" 'single' \"\"\" ''' \""
  Backslashes:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "C:\\new\\table \\\" \\u0041 \\${x} \\"
  BackslashesWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} C:\\new\\table \\\" \\u0041 \\${!x} \\"
  BackslashesWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} C:\\new\\table \\\" \\u0041 \\${!x} \\"
  Backticks:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "`date` ``"
  BackticksWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} `date` ``"
  BackticksWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} `date` ``"
  Braces:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "{one} {{two}} } { %{ if x } %%{ %s #"
  BracesWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} {one} {{two}} } { %{ if x } %%{ %s #"
  BracesWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} {one} {{two}} } { %{ if x } %%{ %s #"
  Unicode:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "Grüße 日本語 😀 \u00a0\u2028\ttab"
  UnicodeWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} Grüße 日本語 😀 \u00a0\u2028\ttab"
  UnicodeWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} Grüße 日本語 😀 \u00a0\u2028\ttab"
  Lines:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "#!/bin/sh\necho $HOME\n  indented\nEOT\n\n"
  LinesWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} #!/bin/sh\necho $HOME\n  indented\nEOT\n\n"
  LinesWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} #!/bin/sh\necho $HOME\n  indented\nEOT\n\n"
  Script:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: "echo \"${USER}\" `id` $1 \\\n  | sed 's/\\n/%{x}/'\r\n\"\"\"é\""
  ScriptWithParameter:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Word} echo \"${!USER}\" `id` $1 \\\n  | sed 's/\\n/%{x}/'\r\n\"\"\"é\""
  ScriptWithResource:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub "${Target} ${Word} echo \"${!USER}\" `id` $1 \\\n  | sed 's/\\n/%{x}/'\r\n\"\"\"é\""
