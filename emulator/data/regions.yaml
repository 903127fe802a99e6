# Regional data. An unlisted region has three zones and no table entries.
regions:
  reason: "The regions that DescribeRegions and the public SSM parameters list."
  link: https://docs.aws.amazon.com/global-infrastructure/latest/regions/aws-regions.html
  entries:
    - af-south-1
    - ap-east-1
    - ap-east-2
    - ap-northeast-1
    - ap-northeast-2
    - ap-northeast-3
    - ap-south-1
    - ap-south-2
    - ap-southeast-1
    - ap-southeast-2
    - ap-southeast-3
    - ap-southeast-4
    - ap-southeast-5
    - ap-southeast-6
    - ap-southeast-7
    - ca-central-1
    - ca-west-1
    - cn-north-1
    - cn-northwest-1
    - eu-central-1
    - eu-central-2
    - eu-north-1
    - eu-south-1
    - eu-south-2
    - eu-west-1
    - eu-west-2
    - eu-west-3
    - il-central-1
    - me-central-1
    - me-south-1
    - mx-central-1
    - sa-east-1
    - us-east-1
    - us-east-2
    - us-gov-east-1
    - us-gov-west-1
    - us-west-1
    - us-west-2
zones:
  reason: "Zone letters and the numbers in their IDs. AWS maps them per account in older regions; the emulator uses this mapping for every account."
  link: https://docs.aws.amazon.com/global-infrastructure/latest/regions/aws-availability-zones.html
  entries:
    ap-northeast-1: { letters: acd, numbers: [4, 1, 2] }
    ap-northeast-2: { letters: abcd, numbers: [1, 2, 3, 4] }
    ca-central-1: { letters: abd, numbers: [1, 2, 4] }
    us-east-1: { letters: abcdef, numbers: [1, 2, 3, 4, 5, 6] }
    us-west-1: { letters: ac, numbers: [1, 3] }
    us-west-2: { letters: abcd, numbers: [1, 2, 3, 4] }
tables:
  application-load-balancer-zone:
    reason: "Hosted zones of application and classic load balancers."
    link: https://docs.aws.amazon.com/general/latest/gr/elb.html
    entries:
      af-south-1: Z268VQBMOI5EKX
      ap-east-1: Z3DQVH9N71FHZ0
      ap-northeast-1: Z14GRHDCWA56QT
      ap-northeast-2: ZWKZPGTI48KDX
      ap-northeast-3: Z5LXEXXYW11ES
      ap-south-1: ZP97RAFLXTNZK
      ap-south-2: Z0173938T07WNTVAEPZN
      ap-southeast-1: Z1LMS91P8CMLE5
      ap-southeast-2: Z1GM3OXH4ZPM65
      ap-southeast-3: Z08888821HLRG5A9ZRTER
      ca-central-1: ZQSVJUPU6J1EY
      cn-north-1: Z1GDH35T77C1KE
      cn-northwest-1: ZM7IZAIOVVDZF
      eu-central-1: Z215JYRZR1TBD5
      eu-central-2: Z06391101F2ZOEP8P5EB3
      eu-north-1: Z23TAZ6LKFMNIO
      eu-south-1: Z3ULH7SSC9OV64
      eu-south-2: Z0956581394HF5D5LXGAP
      eu-west-1: Z32O12XQLNTSW2
      eu-west-2: ZHURV8PSTC4K8
      eu-west-3: Z3Q77PNBQS71R4
      me-central-1: Z08230872XQRWHG2XF6I
      me-south-1: ZS929ML54UICD
      sa-east-1: Z2P70J7HTTTPLU
      us-east-1: Z35SXDOTRQ7X7K
      us-east-2: Z3AADJGX6KTTL2
      us-gov-east-1: Z166TLBEWOO7G0
      us-gov-west-1: Z33AYJ8TM3BH4J
      us-west-1: Z368ELLRRE2KJ0
      us-west-2: Z1H1FL5HABSF5
  network-load-balancer-zone:
    reason: "Hosted zones of network load balancers."
    link: https://docs.aws.amazon.com/general/latest/gr/elb.html
    entries:
      af-south-1: Z203XCE67M25HM
      ap-east-1: Z12Y7K3UBGUAD1
      ap-northeast-1: Z31USIVHYNEOWT
      ap-northeast-2: ZIBE1TIR4HY56
      ap-northeast-3: Z1GWIQ4HH19I5X
      ap-south-1: ZVDDRBQ08TROA
      ap-south-2: Z0711778386UTO08407HT
      ap-southeast-1: ZKVM4W9LS7TM
      ap-southeast-2: ZCT6FZBF4DROD
      ap-southeast-3: Z01971771FYVNCOVWJU1G
      ca-central-1: Z2EPGBW3API2WT
      cn-north-1: Z3QFB96KMJ7ED6
      cn-northwest-1: ZQEIKTCZ8352D
      eu-central-1: Z3F0SRJ5LGBH90
      eu-central-2: Z02239872DOALSIDCX66S
      eu-north-1: Z1UDT6IFJ4EJM
      eu-south-1: Z23146JA1KNAFP
      eu-south-2: Z1011216NVTVYADP1SSV
      eu-west-1: Z2IFOLAFXWLO4F
      eu-west-2: ZD4D7Y8KGAS4G
      eu-west-3: Z1CMS0P5QUZ6D5
      me-central-1: Z00282643NTTLPANJJG2P
      me-south-1: Z3QSRYVP46NYYV
      sa-east-1: ZTK26PT1VY4CU
      us-east-1: Z26RNL4JYFTOTI
      us-east-2: ZLMOA37VPKANP
      us-gov-east-1: Z1ZSMQQ6Q24QQ8
      us-gov-west-1: ZMG1MZ2THAWF1
      us-west-1: Z24FKFUX50B4VW
      us-west-2: Z18D5FSROUN65G
  internal-domain:
    reason: "Private names of instances in the oldest region have a different domain."
    link: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/hostname-types.html
    entries:
      us-east-1: ec2.internal
  public-domain:
    reason: "Public names of instances in the oldest region have a different domain."
    link: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/hostname-types.html
    entries:
      us-east-1: compute-1.amazonaws.com
  s3-website:
    reason: "Old regions have a dash in website endpoints where others have a dot."
    link: https://docs.aws.amazon.com/general/latest/gr/s3.html
    entries:
      ap-northeast-1: s3-website-ap-northeast-1
      ap-southeast-1: s3-website-ap-southeast-1
      ap-southeast-2: s3-website-ap-southeast-2
      eu-west-1: s3-website-eu-west-1
      sa-east-1: s3-website-sa-east-1
      us-east-1: s3-website-us-east-1
      us-gov-west-1: s3-website-us-gov-west-1
      us-west-1: s3-website-us-west-1
      us-west-2: s3-website-us-west-2
