-- Sends random requests from a file and prints the results as JSON. Each line has a method, a path, cookies, a language and a body,
-- separated by tabs.
-- With the second argument "ordered", each thread sends the requests in their order, beginning at another place.
local threads = 0

function setup(thread)
    thread:set("number", threads)
    threads = threads + 1
end

function init(args)
    local requests = {}
    for line in io.lines(args[1]) do
        local method, path, cookie, language, body = line:match("^(%S+)\t([^\t]*)\t([^\t]*)\t([^\t]*)\t(.*)$")
        if body == "" then body = nil end
        if cookie ~= "" then wrk.headers["Cookie"] = cookie end
        if language ~= "" then wrk.headers["Accept-Language"] = language end
        table.insert(requests, wrk.format(method, path, nil, body))
    end
    math.randomseed(os.time())
    if #requests == 1 then
        -- Without a function named request, wrk sends the same bytes each time, which is the fastest way.
        wrk.format = function() return requests[1] end
    elseif args[2] == "ordered" then
        local position = math.floor(#requests * number * 0.618)
        request = function()
            position = position % #requests + 1
            return requests[position]
        end
    else
        request = function() return requests[math.random(#requests)] end
    end
end

function done(summary, latency)
    local errors = summary.errors
    io.write(string.format(
        '\n{"requests":%d,"microseconds":%d,"p50":%d,"p99":%d,"failed":%d,"lost":%d}\n',
        summary.requests, summary.duration, latency:percentile(50), latency:percentile(99),
        errors.status, errors.connect + errors.read + errors.write + errors.timeout))
end
