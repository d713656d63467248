// Precompiled header: what most libraries of the sales domain and above include.
#pragma once

#include <spdlog/spdlog.h>
#include <boost/json.hpp>

#include "platform/base/bytes.h"
#include "platform/base/rng.h"
#include "platform/crypto/hash.h"
#include "platform/db/transaction.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"
