#pragma once

#include "platform/base/result.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::sales {

// Ends every test order that still holds a seat or a value. It blocks until that is durable, and
// may be repeated. Refusal: that of an order which stays.
result<void> end_test_sales(pipeline&);

}  // namespace chepiao::sales
