-- Sends random requests from a file and prints the results as JSON. Each line has a method, a path, cookies, a language and a body,
-- separated by tabs.
-- With the second argument "refusals", responses with status 400 are counted separately, which takes wrk some time for each response.
-- With the third argument "ordered", each thread sends the requests in their order, beginning at another place.
local threads = {}
refused = 0

function setup(thread)
    thread:set("number", #threads)
    table.insert(threads, thread)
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
    elseif args[3] == "ordered" then
        local position = math.floor(#requests * number * 0.618)
        request = function()
            position = position % #requests + 1
            return requests[position]
        end
    else
        request = function() return requests[math.random(#requests)] end
    end
    if args[2] == "refusals" then
        response = function(status)
            if status == 400 then refused = refused + 1 end
        end
    end
end

function done(summary, latency)
    local errors = summary.errors
    local sum = 0
    for _, thread in ipairs(threads) do sum = sum + thread:get("refused") end
    io.write(string.format(
        '\n{"requests":%d,"microseconds":%d,"p50":%d,"p99":%d,"refused":%d,"failed":%d,"lost":%d}\n',
        summary.requests, summary.duration, latency:percentile(50), latency:percentile(99),
        sum, errors.status - sum, errors.connect + errors.read + errors.write + errors.timeout))
end
