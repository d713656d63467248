#pragma once

// Former home of these helpers, until its last user has moved.
#include "platform/text/byte_view.h"
#include "platform/text/utf8.h"
