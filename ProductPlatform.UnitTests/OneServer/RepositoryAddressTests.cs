using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Operations;
using ProductPlatform.Server.OffSite;

namespace ProductPlatform.UnitTests.OneServer;

public sealed class RepositoryAddressTests
{
    private const string Password = "Geheim42";

    private static readonly Gen<string> Name = Gen.String[Gen.Char["abcdefghijklmnopqrstuvwxyz0123456789"], 3, 12];

    [Fact]
    public void All_spellings_of_a_bucket_are_one_address()
    {
        var addresses =
            from host in Name.Array[2, 4].Select(labels => string.Join('.', labels))
            from port in Gen.OneOf("", ":9000")
            from path in Name.Array[1, 3].Select(names => string.Join('/', names))
            from start in Gen.OneOf("s3:", "s3://", "s3:https://", "https://", " S3:HTTPS://")
            from end in Gen.OneOf("", "/", " ")
            select (Meant: $"s3:https://{host}{port}/{path}", Entered: $"{start}{host}{port}/{path}{end}");

        addresses.ForAll(address =>
        {
            Assert.Equal(new(RepositoryKind.Bucket, address.Meant), RepositoryAddress.Parse(address.Entered));
            Assert.Equal(address.Meant, RepositoryAddress.Parse(address.Meant).Text);
        });
    }

    [Theory]
    [InlineData("s3:http://nas:9000/shop", "s3:http://nas:9000/shop", null)]
    [InlineData("sftp:u4711@box.example.net:shop copies/", "sftp:u4711@box.example.net:shop copies", "u4711@box.example.net")]
    [InlineData("sftp://anna@nas.example:23//srv/shop", "sftp://anna@nas.example:23//srv/shop", "-p 23 anna@nas.example")]
    [InlineData("sftp:backups:/srv/shop", "sftp:backups:/srv/shop", "backups")]
    [InlineData("local:/mnt/Sicherung für Anna/", "/mnt/Sicherung für Anna", null)]
    public void An_address_keeps_its_place(string entered, string text, string? target)
    {
        var address = RepositoryAddress.Parse(entered);

        Assert.Equal((text, target), (address.Text, address.SshTarget));
    }

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    [InlineData("copies")]
    [InlineData("s3://bucket/folder")]
    [InlineData("https://bucket.s3.example.com")]
    [InlineData("s3:https://key:" + Password + "@s3.example.com/bucket")]
    [InlineData("sftp:anna:" + Password + "@example.com:shop")]
    [InlineData("sftp://anna:" + Password + "@example.com/shop")]
    [InlineData("sftp:-oProxyCommand=id:shop")]
    [InlineData("rest:https://anna:" + Password + "@example.com/shop")]
    public void Another_text_is_refused_with_examples_and_is_not_repeated(string entered)
    {
        var message = Assert.Throws<OperationException>(() => RepositoryAddress.Parse(entered)).Message;

        Assert.Contains(RepositoryAddress.Forms, message, StringComparison.Ordinal);
        Assert.DoesNotContain(Password, message, StringComparison.Ordinal);
    }

    /// <summary>The lines are those of restic 0.14.0 and 0.18.0 with MinIO, OpenSSH and a folder.</summary>
    [Theory]
    [InlineData("Missing", "Fatal: unable to open config file: Stat: The specified bucket does not exist")]
    [InlineData("Missing", "Stat(<config/>) returned error, retrying after 692.700504ms: Stat: The specified bucket does not exist")]
    [InlineData("Missing", "Fatal: repository does not exist: unable to open config file: Stat: The specified key does not exist.")]
    [InlineData("Denied", "Fatal: unable to open config file: Stat: The Access Key Id you provided does not exist in our records.")]
    [InlineData("Denied", "Stat(<config/>) returned error, retrying after 1.4s: Stat: The request signature we calculated does not match")]
    [InlineData("Unreachable", "Stat: Get \"http://127.0.0.1:9001/abc/?location=\": dial tcp 127.0.0.1:9001: connect: connection refused")]
    [InlineData("Unreachable", "Stat: Get \"https://127.0.0.1:9000/abc/?location=\": http: server gave HTTP response to HTTPS client")]
    [InlineData(
        "Unreachable",
        "Fatal: unable to open repository at sftp://u@127.0.0.1:2222//x: unable to start the sftp session, error: EOF"
    )]
    [InlineData("Full", "client.PutObject: We encountered an internal error, please try again.: cause(no space left on device)")]
    [InlineData("Locked", "unable to create lock in backend: repository is already locked by PID 249 on vm by root (UID 0, GID 0)")]
    public void The_cause_of_a_failure_is_read_from_the_output_of_restic(string cause, string line) =>
        Assert.Equal(cause, ResticException.FindCause(line).ToString());
}
