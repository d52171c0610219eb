// Each step is a script that you can also run yourself. The agent needs Debian or Ubuntu, root or sudo, the .NET SDK, git, node, Java 17, trivy, docker, kubectl
// and the AWS CLI. For the branch main, it needs Debian, root and micromamba.
// Jenkins needs the credentials 'kubeconfig-staging' and 'kubeconfig-production' (files) and 'notify-url' (text). The agent's role gives access
// to AWS.
// Plugins: Pipeline, Git, Credentials Binding, Timestamper and MSTest. The setup of Jenkins suggests all but MSTest.
// To deploy after each push to main, set PRODUCTPLATFORM_REGISTRY, PRODUCTPLATFORM_STAGING and PRODUCTPLATFORM_PRODUCTION under Manage Jenkins > System >
// Global properties. The parameters replace them for one build.
pipeline {
    // Don't occupy an agent while the pipeline waits for the approval.
    agent none

    parameters {
        string(name: 'REGISTRY', defaultValue: '', description: 'The ECR registry, for example 123456789012.dkr.ecr.us-east-2.amazonaws.com. The default is PRODUCTPLATFORM_REGISTRY. Without either, the pipeline only tests.')
        booleanParam(name: 'OTHER_SERVERS', defaultValue: false, description: 'Also run the tests with newer servers. This requires agents that run as root.')
        string(name: 'STAGING', defaultValue: '', description: 'The domain of staging, whose hosts shop and admin are tested after the deployment. The default is PRODUCTPLATFORM_STAGING.')
        string(name: 'PRODUCTION', defaultValue: '', description: 'The domain of production, which is tested in the same way. The default is PRODUCTPLATFORM_PRODUCTION.')
    }

    options {
        timestamps()
        disableConcurrentBuilds()
    }

    environment {
        DOTNET_CLI_TELEMETRY_OPTOUT = '1'
        DOTNET_NOLOGO = '1'
        REQUIRE_ALL_TESTS = '1'
        NOTIFY_URL = credentials('notify-url')
        // Only the stages that deploy get this as REGISTRY, because deploy/images/build pushes its images there.
        DEPLOY_REGISTRY = "${params.REGISTRY ?: env.PRODUCTPLATFORM_REGISTRY ?: ''}"
        STAGING_DOMAIN = "${params.STAGING ?: env.PRODUCTPLATFORM_STAGING ?: ''}"
        PRODUCTION_DOMAIN = "${params.PRODUCTION ?: env.PRODUCTPLATFORM_PRODUCTION ?: ''}"
    }

    stages {
        // These stages use the same working directory, so they run one after another.
        stage('Build') {
            agent any
            options {
                timeout(time: 12, unit: 'HOURS')
            }
            environment {
                VERSION = "${env.GIT_COMMIT}"
            }
            stages {
                stage('Lint') {
                    steps {
                        sh 'deploy/ci/check-format'
                        sh 'eng/lint'
                    }
                }
                stage('Test') {
                    when { not { branch 'main' } }
                    steps {
                        sh 'TEST_RESULTS=artifacts/test-results ./test coverage'
                    }
                    post {
                        always {
                            mstest testResultsFile: 'artifacts/test-results/*.trx', keepLongStdio: true
                            archiveArtifacts artifacts: 'artifacts/test-logs/**', allowEmptyArchive: true
                        }
                    }
                }
                stage('Dependencies') {
                    steps {
                        sh 'deploy/ci/audit-dependencies'
                    }
                }
                stage('Secrets') {
                    steps {
                        sh 'deploy/ci/scan-secrets'
                    }
                }
                stage('Deployment files') {
                    when { not { branch 'main' } }
                    steps {
                        sh './test deploy'
                    }
                }
                stage('CI') {
                    when { branch 'main' }
                    steps {
                        sh './test release ci'
                    }
                    post {
                        always {
                            archiveArtifacts artifacts: 'artifacts/release.md, artifacts/release/*.log, artifacts/test-logs/**', allowEmptyArchive: true
                        }
                    }
                }
                stage('Images') {
                    when {
                        branch 'main'
                        expression { env.DEPLOY_REGISTRY }
                    }
                    environment {
                        REGISTRY = "${env.DEPLOY_REGISTRY}"
                    }
                    steps {
                        // Without a domain, the test after a deployment would fail and roll it back.
                        sh '[ -n "$STAGING_DOMAIN" ] && [ -n "$PRODUCTION_DOMAIN" ] || { echo "Set PRODUCTPLATFORM_STAGING and PRODUCTPLATFORM_PRODUCTION." >&2; exit 1; }'
                        sh 'deploy/ci/push-images'
                        sh 'for image in $(deploy/list-services); do deploy/ci/scan-image "$REGISTRY/productplatform/$image:$VERSION" || exit 1; done'
                    }
                    post {
                        always {
                            archiveArtifacts artifacts: 'artifacts/images/*.cdx.json', allowEmptyArchive: true
                        }
                    }
                }
                stage('Staging') {
                    when {
                        branch 'main'
                        expression { env.DEPLOY_REGISTRY }
                    }
                    environment {
                        REGISTRY = "${env.DEPLOY_REGISTRY}"
                    }
                    steps {
                        withCredentials([file(credentialsId: 'kubeconfig-staging', variable: 'KUBECONFIG')]) {
                            sh 'deploy/ci/migrate staging'
                            sh 'deploy/ci/deploy staging && deploy/ci/smoke-test "https://shop.$STAGING_DOMAIN" "https://admin.$STAGING_DOMAIN" || { deploy/ci/rollback; exit 1; }'
                        }
                    }
                }
                // Production needs the whole report. This doesn't repeat the part ci.
                stage('Release') {
                    when { branch 'main' }
                    steps {
                        sh './test release'
                    }
                    post {
                        always {
                            archiveArtifacts artifacts: 'artifacts/release.md, artifacts/release/*.log, artifacts/test-logs/**', allowEmptyArchive: true
                        }
                    }
                }
            }
        }

        stage('Servers') {
            when {
                beforeAgent true
                expression { params.OTHER_SERVERS }
            }
            matrix {
                agent any
                axes {
                    axis {
                        name 'SERVERS'
                        values 'trixie', 'sid'
                    }
                }
                stages {
                    stage('Test with other servers') {
                        options {
                            timeout(time: 4, unit: 'HOURS')
                        }
                        steps {
                            sh 'TEST_RESULTS=artifacts/test-results ./test --servers "$SERVERS"'
                        }
                        post {
                            always {
                                mstest testResultsFile: 'artifacts/test-results/*.trx', keepLongStdio: true
                            }
                        }
                    }
                }
            }
        }

        stage('Approve production') {
            when {
                branch 'main'
                expression { env.DEPLOY_REGISTRY }
                beforeInput true
            }
            // The next build of this branch must wait until the approval or the timeout.
            options {
                timeout(time: 3, unit: 'DAYS')
            }
            input {
                message 'Migrate and deploy production?'
                ok 'Deploy'
            }
            steps {
                echo 'Approved.'
            }
        }

        stage('Production') {
            when {
                beforeAgent true
                branch 'main'
                expression { env.DEPLOY_REGISTRY }
            }
            agent any
            options {
                timeout(time: 2, unit: 'HOURS')
            }
            environment {
                REGISTRY = "${env.DEPLOY_REGISTRY}"
                VERSION = "${env.GIT_COMMIT}"
            }
            steps {
                sh 'deploy/ci/notify "Deploying ProductPlatform $VERSION to production"'
                withCredentials([file(credentialsId: 'kubeconfig-production', variable: 'KUBECONFIG')]) {
                    sh 'deploy/ci/migrate production'
                    sh 'deploy/ci/deploy production && deploy/ci/smoke-test "https://shop.$PRODUCTION_DOMAIN" "https://admin.$PRODUCTION_DOMAIN" || { deploy/ci/rollback; exit 1; }'
                }
            }
        }
    }

    post {
        // The build failed, is unstable, or was aborted, for example by a timeout.
        unsuccessful {
            node('') {
                checkout scm
                sh 'deploy/ci/notify "ProductPlatform: the build of $BRANCH_NAME failed: $BUILD_URL"'
            }
        }
        fixed {
            node('') {
                checkout scm
                sh 'deploy/ci/notify "ProductPlatform: the build of $BRANCH_NAME succeeds again: $BUILD_URL"'
            }
        }
    }
}
