# Runs the four processes on AWS ECS (Fargate) behind a load balancer. deploy/ci/deploy-ecs deploys it; docs/deploy/ecs.md has all steps. MySQL (RDS) and
# RabbitMQ (Amazon MQ) must exist.
AWSTemplateFormatVersion: "2010-09-09"
# Required for Fn::ForEach, which creates the resources of all four processes.
Transform: AWS::LanguageExtensions
Description: ProductPlatform

Parameters:
  Registry: { Type: String, Description: "The ECR registry, for example 123456789012.dkr.ecr.us-east-2.amazonaws.com" }
  Version: { Type: String, Description: "The tag of the images" }
  Replicas: { Type: Number, Default: 2 }
  VpcId: { Type: "AWS::EC2::VPC::Id" }
  VpcCidr: { Type: String, Default: 10.0.0.0/16, Description: "The network of the load balancer. The processes trust its X-Forwarded-For header." }
  PublicSubnets: { Type: "List<AWS::EC2::Subnet::Id>" }
  PrivateSubnets: { Type: "List<AWS::EC2::Subnet::Id>", Description: "Subnets with access to the internet, for example through a NAT gateway" }
  CertificateArn: { Type: String, Description: "The certificate for both hosts" }
  mainHost: { Type: String, MinLength: 1, Description: "The host name of the shop, for example shop.example.com" }
  adminHost: { Type: String, MinLength: 1, Description: "The host name of the dashboard, for example admin.example.com" }
  mainSecretName: { Type: String, Default: my-flask-db-secret-us-east-2, Description: "The secret with the database credentials of Main" }
  adminSecretName: { Type: String, Default: my-django-db-secret-us-east-2, Description: "The secret with the database credentials of Admin" }
  PlatformSecretArn: { Type: String, Description: "A secret with the keys main-rabbit-mq-url, admin-rabbit-mq-url, internal-secret and admin-password" }
  BrokerName: { Type: String, Default: "", Description: "The name of the Amazon MQ broker. With it, an alarm reports a broker without consumers." }
  AlarmEmail: { Type: String, Default: "", Description: "The email address for alarms. Its owner must confirm the first mail." }

Mappings:
  # The position of each side's value in a !Select.
  Sides:
    main: { position: "0" }
    admin: { position: "1" }
  Program:
    main: { api: /app/Main.Api.dll, worker: /app/Main.Worker.dll }
    admin: { api: /app/Admin.Api.dll, worker: /app/Admin.Worker.dll }
  Memory:
    main: { api: "1024", worker: "1024" }
    # Converting a very large picture needs up to 800 MB.
    admin: { api: "2048", worker: "1024" }

Conditions:
  # Only create-superuser needs the superuser's password. It runs before the services start.
  IsFirstStart: !Equals [!Ref Replicas, "0"]
  IsRunning: !Not [!Condition IsFirstStart]
  HasBrokerName: !Not [!Equals [!Ref BrokerName, ""]]
  HasAlarmEmail: !Not [!Equals [!Ref AlarmEmail, ""]]

Resources:
  Cluster:
    Type: AWS::ECS::Cluster
    Properties: { ClusterSettings: [{ Name: containerInsights, Value: enabled }] }
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: { RetentionInDays: 30 }
  # The DNS names of the processes, for example main-worker.productplatform.internal. Everything in the VPC can resolve them.
  Names:
    Type: AWS::ServiceDiscovery::PrivateDnsNamespace
    Properties: { Name: !Sub "${AWS::StackName}.internal", Vpc: !Ref VpcId }

  # Allows ECS to start tasks: to pull images and to read the secrets for environment variables.
  ExecutionRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: "sts:AssumeRole" }]
      ManagedPolicyArns: ["arn:aws:iam::aws:policy/service-role/AmazonECSTaskExecutionRolePolicy"]
      Policies:
        - PolicyName: secrets
          PolicyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: "secretsmanager:GetSecretValue", Resource: !Ref PlatformSecretArn }]
  Pictures:
    Type: AWS::S3::Bucket
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      PublicAccessBlockConfiguration: { BlockPublicAcls: true, BlockPublicPolicy: true, IgnorePublicAcls: true, RestrictPublicBuckets: true }
      # No backup contains the bucket, so it keeps each deleted or replaced file.
      VersioningConfiguration: { Status: Enabled }
      LifecycleConfiguration:
        Rules: [{ Status: Enabled, NoncurrentVersionExpiration: { NoncurrentDays: 90 }, ExpiredObjectDeleteMarker: true }]

  # Allows the processes to read the database secret again when the password changes, and to use the bucket with the pictures.
  TaskRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: "sts:AssumeRole" }]
      Policies:
        - PolicyName: secrets
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: "secretsmanager:GetSecretValue"
                # AWS appends six characters to the name. An asterisk would also match other secrets, such as <name>-production.
                Resource:
                  - !Sub "arn:aws:secretsmanager:${AWS::Region}:${AWS::AccountId}:secret:${mainSecretName}-??????"
                  - !Sub "arn:aws:secretsmanager:${AWS::Region}:${AWS::AccountId}:secret:${adminSecretName}-??????"
        - PolicyName: pictures
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - { Effect: Allow, Action: ["s3:GetObject", "s3:PutObject", "s3:DeleteObject"], Resource: !Sub "${Pictures.Arn}/*" }
              # Without this permission, S3 returns status 403 for a missing picture.
              - { Effect: Allow, Action: "s3:ListBucket", Resource: !GetAtt Pictures.Arn }

  BalancerGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: the load balancer
      VpcId: !Ref VpcId
      SecurityGroupIngress: [{ IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 0.0.0.0/0 }, { IpProtocol: tcp, FromPort: 80, ToPort: 80, CidrIp: 0.0.0.0/0 }]
  TaskGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: the processes
      VpcId: !Ref VpcId
      SecurityGroupIngress: [{ IpProtocol: tcp, FromPort: 8080, ToPort: 8080, SourceSecurityGroupId: !Ref BalancerGroup }]
  # Allows connections between the processes, and from a Prometheus server in this group.
  TasksToTasks:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: { GroupId: !Ref TaskGroup, SourceSecurityGroupId: !Ref TaskGroup, IpProtocol: tcp, FromPort: 8080, ToPort: 9090 }

  Balancer:
    Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    Properties:
      Type: application
      Subnets: !Ref PublicSubnets
      SecurityGroups: [!Ref BalancerGroup]
      LoadBalancerAttributes: [{ Key: routing.http.xff_header_processing.mode, Value: append }]
  Http:
    Type: AWS::ElasticLoadBalancingV2::Listener
    Properties:
      LoadBalancerArn: !Ref Balancer
      Port: 80
      Protocol: HTTP
      DefaultActions: [{ Type: redirect, RedirectConfig: { Protocol: HTTPS, Port: "443", StatusCode: HTTP_301 } }]
  Https:
    Type: AWS::ElasticLoadBalancingV2::Listener
    Properties:
      LoadBalancerArn: !Ref Balancer
      Port: 443
      Protocol: HTTPS
      SslPolicy: ELBSecurityPolicy-TLS13-1-2-2021-06
      Certificates: [{ CertificateArn: !Ref CertificateArn }]
      DefaultActions: [{ Type: forward, TargetGroupArn: !Ref mainTargets }]
  AdminRule:
    Type: AWS::ElasticLoadBalancingV2::ListenerRule
    Properties:
      ListenerArn: !Ref Https
      Priority: 1
      Conditions: [{ Field: host-header, HostHeaderConfig: { Values: [!Ref adminHost] } }]
      Actions: [{ Type: forward, TargetGroupArn: !Ref adminTargets }]

  Alarms:
    Type: AWS::SNS::Topic
    Properties: { Subscription: !If [HasAlarmEmail, [{ Protocol: email, Endpoint: !Ref AlarmEmail }], []] }
  # Amazon MQ has no metrics for each queue of RabbitMQ 4, so the workers print the lengths of their queues.
  QueueLengths:
    Type: AWS::Logs::MetricFilter
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: '{ $.queue = "*" && $.messages >= 0 }'
      MetricTransformations:
        - MetricNamespace: !Sub "ProductPlatform/${AWS::StackName}"
          MetricName: QueueLength
          MetricValue: $.messages
          Dimensions: [{ Key: Queue, Value: $.queue }]
          Unit: Count

  # Admin.Worker repeats this warning every ten minutes while the problem lasts.
  ComparisonWarnings:
    Type: AWS::Logs::MetricFilter
    Properties:
      LogGroupName: !Ref Logs
      FilterPattern: '"The comparison needs attention"'
      MetricTransformations:
        - MetricNamespace: !Sub "ProductPlatform/${AWS::StackName}"
          MetricName: ComparisonWarnings
          MetricValue: "1"
          DefaultValue: 0
          Unit: Count

  # The processes main-api, main-worker, admin-api and admin-worker.
  Fn::ForEach::Sides:
    - Side
    - [main, admin]
    - Fn::ForEach::Kinds:
        - Kind
        - [api, worker]
        - ${Side}${Kind}Task:
            Type: AWS::ECS::TaskDefinition
            Properties:
              Family: !Sub "${AWS::StackName}-${Side}-${Kind}"
              RequiresCompatibilities: [FARGATE]
              RuntimePlatform: { OperatingSystemFamily: LINUX, CpuArchitecture: X86_64 }
              NetworkMode: awsvpc
              Cpu: "512"
              Memory: !FindInMap [Memory, !Ref Side, !Ref Kind]
              ExecutionRoleArn: !GetAtt ExecutionRole.Arn
              TaskRoleArn: !GetAtt TaskRole.Arn
              ContainerDefinitions:
                - Name: !Sub "${Side}-${Kind}"
                  Image: !Sub "${Registry}/productplatform/${Side}-${Kind}:${Version}"
                  User: "10001"
                  # A process stops within 20 seconds.
                  StopTimeout: 30
                  LinuxParameters: { InitProcessEnabled: false, Capabilities: { Drop: [ALL] } }
                  PortMappings: [{ ContainerPort: 8080 }, { ContainerPort: 9090 }]
                  # ECS replaces a task if this check fails, so it requires only one read of the database. A wrong secret then stops the deployment.
                  HealthCheck:
                    Command: [CMD, dotnet, !FindInMap [Program, !Ref Side, !Ref Kind], probe, "/alive?afterFirstRead"]
                    Interval: 10
                    Timeout: 10
                    Retries: 3
                    StartPeriod: 60
                  # All processes have the same list. Each ignores the settings that it doesn't use.
                  Environment:
                    - { Name: ASPNETCORE_ENVIRONMENT, Value: Production }
                    - { Name: HTTP_PORTS, Value: "8080" }
                    - { Name: Management__Port, Value: "9090" }
                    - Name: SECRET_NAME
                      Value: !Select
                        - !FindInMap [Sides, !Ref Side, position]
                        - - !Ref mainSecretName
                          - !Ref adminSecretName
                    - { Name: AWS_REGION, Value: !Ref AWS::Region }
                    # The certificate authorities of RDS, which the images contain.
                    - { Name: SQL_SSL_CA, Value: /app/rds-ca.pem }
                    - { Name: Proxy__KnownNetworks, Value: !Ref VpcCidr }
                    - Name: Proxy__PublicAddress
                      Value: !Select
                        - !FindInMap [Sides, !Ref Side, position]
                        - - !Sub "https://${mainHost}"
                          - !Sub "https://${adminHost}"
                    - { Name: Storefront__Address, Value: !Sub "https://${mainHost}" }
                    - { Name: services__admin-api__http__0, Value: !Sub "http://admin-api.${AWS::StackName}.internal:8080" }
                    - { Name: services__main-worker__http__0, Value: !Sub "http://main-worker.${AWS::StackName}.internal:8080" }
                    - { Name: Pictures__Bucket, Value: !Ref Pictures }
                    - { Name: QueueReport__Interval, Value: "00:00:30" }
                  Secrets:
                    - { Name: RABBIT_MQ_URL, ValueFrom: !Sub "${PlatformSecretArn}:${Side}-rabbit-mq-url::" }
                    - { Name: Internal__Secret, ValueFrom: !Sub "${PlatformSecretArn}:internal-secret::" }
                    - !If [IsFirstStart, { Name: Admin__Password, ValueFrom: !Sub "${PlatformSecretArn}:admin-password::" }, !Ref "AWS::NoValue"]
                  LogConfiguration:
                    LogDriver: awslogs
                    Options: { awslogs-group: !Ref Logs, awslogs-region: !Ref AWS::Region, awslogs-stream-prefix: !Sub "${Side}-${Kind}" }
          ${Side}${Kind}Name:
            Type: AWS::ServiceDiscovery::Service
            Properties:
              Name: !Sub "${Side}-${Kind}"
              NamespaceId: !Ref Names
              DnsConfig: { DnsRecords: [{ Type: A, TTL: 10 }] }
              HealthCheckCustomConfig: { FailureThreshold: 1 }
          ${Side}${Kind}Missing:
            Type: AWS::CloudWatch::Alarm
            Properties:
              AlarmDescription: !Sub "${Side}-${Kind} has no running task. See docs/deploy/monitoring.md#platformservicemissing"
              Namespace: ECS/ContainerInsights
              MetricName: RunningTaskCount
              Dimensions: [{ Name: ClusterName, Value: !Ref Cluster }, { Name: ServiceName, Value: !Sub "${Side}-${Kind}" }]
              Statistic: Maximum
              Period: 60
              EvaluationPeriods: 5
              ComparisonOperator: LessThanThreshold
              Threshold: 1
              TreatMissingData: breaching
              ActionsEnabled: !If [IsRunning, true, false]
              AlarmActions: [!Ref Alarms]

      ${Side}apiService:
        Type: AWS::ECS::Service
        # ECS accepts a target group only after a listener uses it.
        DependsOn: [Https, AdminRule]
        Properties:
          HealthCheckGracePeriodSeconds: 120
          LoadBalancers: [{ ContainerName: !Sub "${Side}-api", ContainerPort: 8080, TargetGroupArn: { Ref: !Sub "${Side}Targets" } }]
          Cluster: !Ref Cluster
          ServiceName: !Sub "${Side}-api"
          TaskDefinition: { Ref: !Sub "${Side}apiTask" }
          LaunchType: FARGATE
          DesiredCount: !Ref Replicas
          DeploymentConfiguration: { MinimumHealthyPercent: 100, MaximumPercent: 200, DeploymentCircuitBreaker: { Enable: true, Rollback: true } }
          NetworkConfiguration: { AwsvpcConfiguration: { Subnets: !Ref PrivateSubnets, SecurityGroups: [!Ref TaskGroup] } }
          ServiceRegistries: [{ RegistryArn: !GetAtt [!Sub "${Side}apiName", Arn] }]
      ${Side}workerService:
        Type: AWS::ECS::Service
        Properties:
          Cluster: !Ref Cluster
          ServiceName: !Sub "${Side}-worker"
          TaskDefinition: { Ref: !Sub "${Side}workerTask" }
          LaunchType: FARGATE
          DesiredCount: !Ref Replicas
          DeploymentConfiguration: { MinimumHealthyPercent: 100, MaximumPercent: 200, DeploymentCircuitBreaker: { Enable: true, Rollback: true } }
          NetworkConfiguration: { AwsvpcConfiguration: { Subnets: !Ref PrivateSubnets, SecurityGroups: [!Ref TaskGroup] } }
          ServiceRegistries: [{ RegistryArn: !GetAtt [!Sub "${Side}workerName", Arn] }]

      ${Side}Targets:
        Type: AWS::ElasticLoadBalancingV2::TargetGroup
        Properties:
          VpcId: !Ref VpcId
          TargetType: ip
          Port: 8080
          Protocol: HTTP
          HealthCheckPath: /ready
          HealthCheckIntervalSeconds: 10
          Matcher: { HttpCode: "200" }
      ${Side}Errors:
        Type: AWS::CloudWatch::Alarm
        Properties:
          AlarmDescription: !Sub "More than 5 % of the requests to ${Side}-api fail. See docs/deploy/monitoring.md#platformerrors"
          AlarmActions: [!Ref Alarms]
          EvaluationPeriods: 5
          ComparisonOperator: GreaterThanThreshold
          Threshold: 5
          TreatMissingData: notBreaching
          Metrics:
            - { Id: ratio, Expression: "100 * FILL(errors, 0) / requests" }
            - Id: errors
              ReturnData: false
              MetricStat:
                Stat: Sum
                Period: 60
                Metric:
                  Namespace: AWS/ApplicationELB
                  MetricName: HTTPCode_Target_5XX_Count
                  Dimensions:
                    - { Name: LoadBalancer, Value: !GetAtt Balancer.LoadBalancerFullName }
                    - { Name: TargetGroup, Value: !GetAtt [!Sub "${Side}Targets", TargetGroupFullName] }
            - Id: requests
              ReturnData: false
              MetricStat:
                Stat: Sum
                Period: 60
                Metric:
                  Namespace: AWS/ApplicationELB
                  MetricName: RequestCount
                  Dimensions:
                    - { Name: LoadBalancer, Value: !GetAtt Balancer.LoadBalancerFullName }
                    - { Name: TargetGroup, Value: !GetAtt [!Sub "${Side}Targets", TargetGroupFullName] }
      # Without a target, the load balancer counts neither requests nor errors for the alarm above.
      ${Side}Unreachable:
        Type: AWS::CloudWatch::Alarm
        Properties:
          AlarmDescription: !Sub "The load balancer has no healthy task of ${Side}-api. See docs/deploy/monitoring.md#platformservicedown"
          ActionsEnabled: !If [IsRunning, true, false]
          AlarmActions: [!Ref Alarms]
          Namespace: AWS/ApplicationELB
          MetricName: HealthyHostCount
          Dimensions:
            - { Name: LoadBalancer, Value: !GetAtt Balancer.LoadBalancerFullName }
            - { Name: TargetGroup, Value: !GetAtt [!Sub "${Side}Targets", TargetGroupFullName] }
          Statistic: Maximum
          Period: 60
          EvaluationPeriods: 5
          ComparisonOperator: LessThanThreshold
          Threshold: 1
          TreatMissingData: breaching
      # The queue alarms change after the workers, whose previous version may not print the lengths.
      ${Side}DeadLetters:
        Type: AWS::CloudWatch::Alarm
        DependsOn: [QueueLengths, mainworkerService, adminworkerService]
        Properties:
          AlarmDescription: !Sub "${Side}.dead has messages, or its length is unknown. See docs/deploy/monitoring.md#platformdeadletters"
          ActionsEnabled: !If [IsRunning, true, false]
          AlarmActions: [!Ref Alarms]
          Namespace: !Sub "ProductPlatform/${AWS::StackName}"
          MetricName: QueueLength
          Dimensions: [{ Name: Queue, Value: !Sub "${Side}.dead" }]
          Statistic: Maximum
          Period: 60
          EvaluationPeriods: 3
          ComparisonOperator: GreaterThanThreshold
          Threshold: 0
          TreatMissingData: breaching
      ${Side}Backlog:
        Type: AWS::CloudWatch::Alarm
        DependsOn: [QueueLengths, mainworkerService, adminworkerService]
        Properties:
          AlarmDescription: !Sub "More than 1,000 messages have waited in ${Side} for ten minutes, or its length is unknown. See docs/deploy/monitoring.md#platformbacklog"
          ActionsEnabled: !If [IsRunning, true, false]
          AlarmActions: [!Ref Alarms]
          Namespace: !Sub "ProductPlatform/${AWS::StackName}"
          MetricName: QueueLength
          Dimensions: [{ Name: Queue, Value: !Sub "${Side}" }]
          Statistic: Minimum
          Period: 60
          EvaluationPeriods: 10
          ComparisonOperator: GreaterThanThreshold
          Threshold: 1000
          TreatMissingData: breaching
  UnlikesBacklog:
    Type: AWS::CloudWatch::Alarm
    DependsOn: [QueueLengths, mainworkerService, adminworkerService]
    Properties:
      AlarmDescription: More than 1,000 messages have waited in admin.unlikes for ten minutes, or its length is unknown. See docs/deploy/monitoring.md#platformbacklog
      ActionsEnabled: !If [IsRunning, true, false]
      AlarmActions: [!Ref Alarms]
      Namespace: !Sub "ProductPlatform/${AWS::StackName}"
      MetricName: QueueLength
      Dimensions: [{ Name: Queue, Value: admin.unlikes }]
      Statistic: Minimum
      Period: 60
      EvaluationPeriods: 10
      ComparisonOperator: GreaterThanThreshold
      Threshold: 1000
      TreatMissingData: breaching
  VisitsBacklog:
    Type: AWS::CloudWatch::Alarm
    DependsOn: [QueueLengths, mainworkerService, adminworkerService]
    Properties:
      AlarmDescription: More than 1,000 messages have waited in admin.visits for ten minutes, or its length is unknown. See docs/deploy/monitoring.md#platformbacklog
      ActionsEnabled: !If [IsRunning, true, false]
      AlarmActions: [!Ref Alarms]
      Namespace: !Sub "ProductPlatform/${AWS::StackName}"
      MetricName: QueueLength
      Dimensions: [{ Name: Queue, Value: admin.visits }]
      Statistic: Minimum
      Period: 60
      EvaluationPeriods: 10
      ComparisonOperator: GreaterThanThreshold
      Threshold: 1000
      TreatMissingData: breaching
  ArrivalsBacklog:
    Type: AWS::CloudWatch::Alarm
    DependsOn: [QueueLengths, mainworkerService, adminworkerService]
    Properties:
      AlarmDescription: More than 1,000 messages have waited in admin.arrivals for ten minutes, or its length is unknown. See docs/deploy/monitoring.md#platformbacklog
      ActionsEnabled: !If [IsRunning, true, false]
      AlarmActions: [!Ref Alarms]
      Namespace: !Sub "ProductPlatform/${AWS::StackName}"
      MetricName: QueueLength
      Dimensions: [{ Name: Queue, Value: admin.arrivals }]
      Statistic: Minimum
      Period: 60
      EvaluationPeriods: 10
      ComparisonOperator: GreaterThanThreshold
      Threshold: 1000
      TreatMissingData: breaching
  DataDiffers:
    Type: AWS::CloudWatch::Alarm
    DependsOn: [ComparisonWarnings]
    Properties:
      AlarmDescription: Admin and Main differ, or can't be compared. See docs/deploy/monitoring.md#platformdatadiffers
      ActionsEnabled: !If [IsRunning, true, false]
      AlarmActions: [!Ref Alarms]
      Namespace: !Sub "ProductPlatform/${AWS::StackName}"
      MetricName: ComparisonWarnings
      Statistic: Sum
      Period: 900
      EvaluationPeriods: 1
      ComparisonOperator: GreaterThanThreshold
      Threshold: 0
      TreatMissingData: breaching
  NoConsumers:
    Condition: HasBrokerName
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmDescription: The broker has no consumers, or sends no metrics. See docs/deploy/monitoring.md#platformnoconsumers
      ActionsEnabled: !If [IsRunning, true, false]
      AlarmActions: [!Ref Alarms]
      Namespace: AWS/AmazonMQ
      MetricName: ConsumerCount
      Dimensions: [{ Name: Broker, Value: !Ref BrokerName }]
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: 5
      ComparisonOperator: LessThanThreshold
      Threshold: 1
      TreatMissingData: breaching

Outputs:
  PictureBucket: { Value: !Ref Pictures }
  Address: { Value: !GetAtt Balancer.DNSName }
  Cluster: { Value: !Ref Cluster }
  Logs: { Value: !Ref Logs }
  TaskGroup: { Value: !Ref TaskGroup, Description: "The security group of the processes. Allow it to connect to the database and the broker." }
