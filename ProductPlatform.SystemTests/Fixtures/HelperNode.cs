namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>RabbitMQ starts an Erlang node every minute, to check its name server. That node ends too soon for a scan to find its port reliably.</summary>
internal static class HelperNode
{
    public const string OnlyLoopback = "[{127,0,0,1}]";

    /// <summary>With this argument of <c>rabbitmqctl eval</c>, the broker starts such a node, which prints the addresses of its sockets.</summary>
    public const string PrintAddresses = """
        os:cmd(rabbit_runtime:get_erl_path() ++ " -boot no_dot_erlang -sname helper -noinput -eval '"
            "Sockets = [Port || Port <- erlang:ports(), erlang:port_info(Port, name) == {name, atom_to_list(tcp_inet)}],"
            "io:write(lists:usort([Address || Socket <- Sockets, {ok, {Address, _}} <- [inet:sockname(Socket)]])), halt().'").
        """;
}
